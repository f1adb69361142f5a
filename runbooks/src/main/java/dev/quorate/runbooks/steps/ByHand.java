package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The commands for a plan on hosts that Quorate has no login on. None of them deletes data. They are written for
/// kubeadm, whose files are the same everywhere.
public final class ByHand {
    private static final String DATA = "/var/lib/etcd";
    private static final String STOP = "systemctl stop kubelet; while " + Container.END_POD + "; do sleep 1; done";
    private static final String START = "systemctl start kubelet";

    private final ClusterState seen;
    private final Refusals refusals;
    private final List<String> lines = new ArrayList<>();

    private ByHand(ClusterState seen, Refusals refusals) {
        this.seen = seen;
        this.refusals = refusals;
    }

    /// Empty where the cluster has a login.
    public static Optional<ByHand> of(ClusterState seen, Refusals refusals) {
        return seen.hosts().stream()
                        .anyMatch(host -> host instanceof HostView.Unreached one
                                && one.obstacle() == HostView.Obstacle.NOT_CONFIGURED)
                ? Optional.of(new ByHand(seen, refusals))
                : Optional.empty();
    }

    public Refusal replace(PlanContext now, Member failed) {
        var url = failed.peerUrls().getFirst();
        ask("save snapshot");
        on(url.address(), STOP);
        lines.add("If " + url.host() + " still has a database, `etcdutl snapshot status " + DATA
                + "/member/snap/db -w table` shows its revision. If that is above the cluster's, now "
                + now.health().revision() + ", go no further: it has data that the others lack");
        etcdctl(now, "member remove " + failed.id());
        return join(now, url, failed.started() ? failed.name() : url.host());
    }

    public Refusal add(PlanContext now, Address host, String name) {
        ask("save snapshot");
        on(host, STOP);
        return join(now, now.peerUrlAt(host), name);
    }

    private Refusal join(PlanContext now, Url url, String name) {
        var own = Address.isValid(name) ? name : url.host();
        var others = now.health().members().stream()
                .filter(member -> !member.isAt(url.address()))
                .map(member -> new Bootstrap.Seat(member.id().hex(), member.peerUrls()))
                .toList();
        var settings = new Bootstrap(others, own, List.of(url)).settings();
        settings.put("ETCD_NAME", own);
        setAside(url.address());
        etcdctl(now, "member add " + own + " --learner --peer-urls=" + url);
        on(url.address(), setting(settings) + " && " + START);
        ask("promote member " + url.host());
        return refusal(
                "Its startup probe kills a learner after 250 s; for a large database raise `failureThreshold` first.");
    }

    public Refusal move(Member old, Address to) {
        ask("add member NAME at " + to);
        ask("remove member " + old.where());
        return refusal("Each of the two has its commands.");
    }

    public Refusal remove(PlanContext now, Member member) {
        var at = member.peerUrls().getFirst().address();
        ask("save snapshot");
        etcdctl(now, "member remove " + member.id());
        on(at, STOP);
        setAside(at);
        on(at, "mv -b " + Container.MANIFEST + " " + Container.PARKED + " && " + START);
        return refusal("Ask `health` afterwards.");
    }

    public Refusal restart(Member member) {
        on(member.peerUrls().getFirst().address(), STOP + "; " + START);
        return refusal("Do not start a member whose data is gone, or goes further than the cluster's.");
    }

    public Refusal recover(Address from) {
        lines.add("If most members still have their data, mend the network or start them, and go no further");
        everywhere(STOP);
        everywhere("cp -a " + DATA + "/member " + DATA + "/member." + Stamp.suffix(seen) + "-copy");
        everywhere("etcdutl snapshot status " + DATA + "/member/snap/db -w table");
        lines.add("If another host has a higher revision than " + from
                + ", ask again with that one. A host that you cannot reach must be off and stay off");
        on(
                from,
                "cp " + Container.MANIFEST + " /root/etcd.yaml && " + setting(Bootstrap.alone(Generation.V3)) + " && "
                        + START);
        lines.add("Wait until `health` shows one healthy voter");
        on(from, STOP + "; cp /root/etcd.yaml " + Container.MANIFEST + " && " + START);
        hosts().stream().filter(host -> !host.equals(from)).forEach(host -> ask("add member NAME at " + host));
        return refusal("By hand the last writes before the failure can be lost; with a login I keep them.");
    }

    public Refusal restore(Snapshot snapshot) {
        var scheme = seen.endpoints().getFirst().endpoint().scheme();
        Function<Address, Url> peer = host -> new Url(scheme, host.value(), 2380);
        var list = hosts().stream().map(host -> host + "=" + peer.apply(host)).collect(Collectors.joining(","));
        lines.add("If any host still has its data, ask `recover cluster from` that host instead: it may be newer than"
                + " revision "
                + snapshot.revision());
        lines.add("Copy " + snapshot.path() + " from my machine to /root/snapshot.db on every host");
        everywhere(STOP);
        everywhere(aside());
        hosts().forEach(host -> on(
                host,
                "etcdutl snapshot restore /root/snapshot.db --data-dir " + DATA + "/new --name " + host
                        + " --initial-advertise-peer-urls " + peer.apply(host) + " --initial-cluster " + list
                        + " --initial-cluster-token " + Stamp.suffix(seen)
                        + " --bump-revision 1000000000 --mark-compacted && mv -nT " + DATA + "/new/member " + DATA
                        + "/member"));
        everywhere(START);
        return refusal("I take 2380 for the port between members.");
    }

    private static String setting(SortedMap<String, String> settings) {
        return "sed -i -E -e '/- --("
                + settings.keySet().stream().map(Bootstrap::key).collect(Collectors.joining("|"))
                + ")=/d' -e 's#^( +- )etcd$#&"
                + settings.entrySet().stream()
                        .map(one -> "\\n\\1--" + Bootstrap.key(one.getKey()) + "=" + one.getValue())
                        .collect(Collectors.joining())
                + "#' " + Container.MANIFEST;
    }

    private void etcdctl(PlanContext now, String words) {
        var via = seen.answeringAs(now.health().leader())
                .orElse(seen.answered().getFirst())
                .endpoint();
        on(
                via.address(),
                (via.scheme().equals("https")
                                ? "cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=peer.crt"
                                        + " --key=peer.key"
                                : "etcdctl")
                        + " --endpoints=" + via + " " + words);
    }

    private void setAside(Address host) {
        on(host, aside());
    }

    private String aside() {
        return "test ! -e " + DATA + "/member || mv -nT " + DATA + "/member " + DATA + "/member." + Stamp.suffix(seen);
    }

    private List<Address> hosts() {
        return seen.hosts().stream().map(HostView::address).toList();
    }

    private void on(Address host, String command) {
        lines.add("On " + host + ": `" + command + "`");
    }

    private void everywhere(String command) {
        lines.add("On every host: `" + command + "`");
    }

    private void ask(String command) {
        lines.add("Ask me `" + command + "`");
    }

    private Refusal refusal(String note) {
        return refusals.no(
                "This cluster has no `ssh` in my configuration, so I cannot see or change its hosts.",
                "By hand, as root, with kubeadm. " + note
                        + " Where a unit runs etcd, stop and start that unit, use its data directory, and write the"
                        + " values of `sed` into its settings."
                        + IntStream.range(0, lines.size())
                                .mapToObj(at -> "\n" + (at + 1) + ". " + lines.get(at) + ".")
                                .collect(Collectors.joining()));
    }
}
