package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.RaftLogReplay;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SplitBrain;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The commands for a plan on hosts that Quorate has no login on. None of them deletes data.
public final class ByHand {
    private static final String WHY =
            "This cluster has no `ssh` in my configuration, so I cannot see or change its hosts.";

    private final ClusterState seen;
    private final Refusals refusals;
    private final List<String> lines = new ArrayList<>();

    private ByHand(ClusterState seen, Refusals refusals) {
        this.seen = seen;
        this.refusals = refusals;
    }

    /// Returns empty if the cluster has an SSH login configured.
    public static Optional<ByHand> of(ClusterState seen, Refusals refusals) {
        return seen.hosts().stream()
                        .anyMatch(host -> host instanceof HostView.Unreached one
                                && one.obstacle() == HostView.Obstacle.NOT_CONFIGURED)
                ? Optional.of(new ByHand(seen, refusals))
                : Optional.empty();
    }

    public Refusal replace(PlanContext now, Member failed) {
        var url = failed.peerUrls().getFirst();
        compare(now, url.address());
        etcdctl(now, "member remove " + failed.id(), "");
        return join(now, url, failed.name());
    }

    public Refusal add(PlanContext now, Address host, String name) {
        compare(now, host);
        return join(now, now.peerUrlAt(host), name);
    }

    private void compare(PlanContext now, Address host) {
        ask("save snapshot");
        compare(now.health(), host);
    }

    private void compare(ClusterHealth.Clear health, Address host) {
        lines.add("On " + host + ": `" + HandCommands.REVISION
                + "`. A damaged database may make it fail. If it shows a revision above the cluster's, now "
                + health.revision() + ", stop here: it has data that the others lack");
    }

    private Refusal join(PlanContext now, Url url, String name) {
        var own = Address.isValid(name) ? name : url.host();
        var others = now.health().members().stream()
                .filter(member -> !member.isAt(url.address()))
                .map(member -> new Bootstrap.Seat(member.id().hex(), member.peerUrls()))
                .toList();
        var settings = new Bootstrap(others, own, List.of(url)).settings();
        settings.put("ETCD_NAME", own);
        on(url.address(), HandCommands.aside(Stamp.suffix(seen)));
        etcdctl(now, "member add " + own + " --learner --peer-urls=" + url, ". Repeat it on \"unhealthy cluster\"");
        either(
                url.address(),
                "down && " + HandCommands.edited(settings) + " && " + HandCommands.UNPARK + " && up",
                set(settings) + ", take out any discovery, and type `up`");
        ask("promote member " + url.host());
        return commands("kubeadm's startup probe kills a learner after 250 s; for a large database raise its"
                + " failureThreshold first."
                + RaftLogReplay.warningFor(url.address(), seen).map(" "::concat).orElse(""));
    }

    public Refusal move(Member old, Address to) {
        return refusals.no(
                WHY,
                Remedy.ofCommand(
                                "It takes two steps, and for each I print the commands to type. First add the new"
                                        + " host.",
                                BotCommand.add(to.value(), to))
                        .thenCommand("Then remove the old member.", BotCommand.remove(old.address())));
    }

    public Refusal remove(PlanContext now, Member member) {
        var at = member.address();
        ask("save snapshot");
        etcdctl(now, "member remove " + member.id(), "");
        on(at, HandCommands.aside(Stamp.suffix(seen)));
        either(at, "down && " + HandCommands.PARK, "type `systemctl disable $UNIT`");
        return commands("Ask me for its health afterwards.");
    }

    public Refusal restart(Member member) {
        on(member.address(), "down && " + HandCommands.UP_WITH_DATA);
        return commands("Do not start a member that has newer data than the cluster.");
    }

    public Refusal restart(List<Member> order) {
        order.forEach(member -> {
            on(member.address(), "down && " + HandCommands.UP_WITH_DATA);
            lines.add("Ask me `health`, and go on only when all members are up");
        });
        return commands("I cannot see whether they will come back: ask `certificates` first, and check which etcd is"
                + " installed.");
    }

    /// `voters`: as a member without quorum lists them; none where none answers.
    public Refusal recover(String word, List<Member> voters) {
        var seats = seats(voters);
        var named = seats.stream().filter(seat -> seat.isCalled(word)).findFirst();
        if (named.isEmpty()) {
            return refusals.no("There is no member at " + word + ".", "Name one of " + hosts(seats) + ".");
        }
        var from = named.get().host();
        return behind(named.get())
                .filter(_ -> SplitBrain.detect(seen).isEmpty())
                .orElseGet(() -> {
                    recover(from, seats);
                    return commands(
                            "Writes that never reached " + from
                                    + " will be lost. By hand, the last writes before the failure can be lost too;"
                                    + " with an SSH login I would keep them. ",
                            "");
                });
    }

    private Optional<Refusal> behind(Seat from) {
        var own = seen.answered().stream()
                .filter(view -> from.isCalled(view.endpoint().host()))
                .findFirst();
        Function<EndpointView.Answered, Copy> copy = view -> Copy.of(view.status(), seen.lineage());
        return own.map(copy)
                .flatMap(mine -> Copy.furthestFirst(seen.answered(), copy.andThen(Optional::of)).stream()
                        .filter(view -> copy.apply(view).isAheadOf(mine))
                        .findFirst()
                        .map(best -> refusals.no(
                                best.endpoint().host() + " is at "
                                        + copy.apply(best).words() + ", " + from.host() + " only at " + mine.words()
                                        + ".",
                                Remedy.ofCommand(
                                        BotCommand.recover(best.endpoint().address())))));
    }

    /// In a split, people have chosen the side, and the others' revisions do not matter.
    private void stopAll(Address from, List<Seat> seats) {
        if (SplitBrain.detect(seen).isPresent()) {
            seats.stream()
                    .filter(seat -> !seat.host().equals(from))
                    .forEach(seat -> on(seat.host(), HandCommands.aside(Stamp.suffix(seen))));
            return;
        }
        lines.add("If most members still have their data, repair the network or start them, and stop here");
        lines.add("On " + hosts(seats) + ": `" + HandCommands.REVISION
                + "`. A host that you cannot reach must be off and stay off");
        lines.add("If another host shows a higher revision than " + from + ", ask again with that one"
                + Stream.concat(
                                seen.before().stream().map(Sighting::revision),
                                seen.catalog().all().stream().map(Snapshot::revision))
                        .max(Long::compare)
                        .map(most -> ". I have seen revision " + most
                                + "; if no host gets there, look for member.* in $DATA and for snapshots first")
                        .orElse(""));
    }

    private void recover(Address from, List<Seat> seats) {
        var copy = "$DATA/member." + Stamp.suffix(seen) + "-copy";
        var alone = Bootstrap.alone(true);
        stopAll(from, seats);
        on(from, "down && cp -aT $DATA/member " + copy + ".part && mv -T " + copy + ".part " + copy);
        var copied = "ls " + copy + "/snap/db && ";
        either(
                from,
                "down && " + copied + HandCommands.editedForOneStart(alone) + " && up",
                set(alone) + ", and type `" + copied + "up`");
        lines.add("Wait until my answer to health shows one healthy voter. Do not skip the next step: each start"
                + " with these settings throws all other members out");
        either(from, "down && " + HandCommands.EDIT_BACK + " && up", "take both back, and type `down && up`");
        seats.stream()
                .filter(seat -> !seat.host().equals(from))
                .forEach(seat -> ask("add member " + seat.name() + " at " + seat.host()));
    }

    public Refusal restore(Snapshot snapshot, List<Member> voters, List<Target> lost, List<String> warnings) {
        var all = seats(voters);
        var seats = all.stream()
                .filter(seat -> lost.stream().noneMatch(target -> seat.isCalled(target.word())))
                .toList();
        if (seats.isEmpty() || seats.size() + lost.size() != all.size()) {
            return refusals.no(
                    "`lost` must name some of the members, each once: " + hosts(all) + ".",
                    Remedy.beforeAskingAgain("Correct it."));
        }
        var list = seats.stream().map(seat -> seat.name() + "=" + seat.peer()).collect(Collectors.joining(","));
        var fresh = "$DATA/new." + Stamp.suffix(seen);
        if (seen.health() instanceof ClusterHealth.Clear health) {
            ask("save snapshot");
            seats.stream()
                    .filter(seat -> health.healthyVoters().stream().noneMatch(voter -> voter.isAt(seat.host())))
                    .forEach(seat -> compare(health, seat.host()));
            lines.add("On " + hosts(seats) + ": `down`. The outage begins here");
        } else {
            lines.add("On " + hosts(seats) + ": `" + HandCommands.REVISION
                    + "`. If one shows a revision above " + snapshot.revision()
                    + ", ask me to recover the cluster from that host instead. A host that you cannot reach must be"
                    + " off and stay off");
        }
        lines.add("Copy " + snapshot.path() + " from my machine to $DATA/snapshot.db on these hosts");
        seats.forEach(seat -> on(
                seat.host(),
                HandCommands.aside(Stamp.suffix(seen))
                        + " && tool etcdutl snapshot restore $DATA/snapshot.db --data-dir "
                        + fresh + " --name " + seat.name() + " --initial-advertise-peer-urls " + seat.peer()
                        + " --initial-cluster " + list + " --initial-cluster-token " + Stamp.suffix(seen)
                        + " --bump-revision 1000000000 --mark-compacted && chown -R --reference=$DATA " + fresh
                        + " && mv -T " + fresh + "/member $DATA/member && rmdir " + fresh));
        lines.add("Once that has worked on all of them, on " + hosts(seats) + ": `" + HandCommands.UP_WITH_DATA + "`");
        lines.add("Ask me for the members, to see the new id of the cluster. Write it as cluster-id into my"
                + " configuration, and reload me (`systemctl reload quorate`)");
        return commands(
                "All writes after the snapshot of " + Utc.day(snapshot.at()) + " (revision " + snapshot.revision()
                        + ") will be lost."
                        + (warnings.isEmpty() ? " " : "\n" + String.join("\n", warnings) + "\n"),
                (voters.isEmpty() ? "I assume that the peer port is 2380. " : "")
                        + "If the tool does not know --bump-revision, leave out that and --mark-compacted, and restart"
                        + " all clients afterwards.");
    }

    private record Seat(String name, Url peer, List<Url> clients) {
        Address host() {
            return peer.address();
        }

        boolean isCalled(String word) {
            return name.equals(word)
                    || peer.host().equals(word)
                    || clients.stream().anyMatch(url -> url.host().equals(word));
        }
    }

    /// Without a list the endpoints have to do. Other hosts of the configuration are no members.
    private List<Seat> seats(List<Member> voters) {
        return voters.isEmpty()
                ? seen.endpoints().stream()
                        .map(EndpointView::endpoint)
                        .map(url -> new Seat(url.host(), new Url(url.scheme(), url.host(), 2380), List.of()))
                        .distinct()
                        .toList()
                : voters.stream()
                        .map(member -> new Seat(
                                Address.isValid(member.name())
                                        ? member.name()
                                        : member.id().hex(),
                                member.peerUrls().getFirst(),
                                member.clientUrls()))
                        .toList();
    }

    private static String hosts(List<Seat> seats) {
        return seats.stream().map(seat -> seat.host().value()).collect(Collectors.joining(", "));
    }

    private static String set(SortedMap<String, String> settings) {
        return settings.entrySet().stream()
                .map(one -> "`" + one.getKey() + "=" + one.getValue() + "`")
                .collect(Collectors.joining(", ", "set ", " in the form of its other settings"));
    }

    private void etcdctl(PlanContext now, String words, String note) {
        var via = seen.answeringAs(now.health().leader())
                .orElse(seen.answered().getFirst())
                .endpoint();
        lines.add("On " + via.address() + ": `tool etcdctl --endpoints=" + via + " " + words + "`" + note);
    }

    private void on(Address host, String command) {
        lines.add("On " + host + ": `" + command + "`");
    }

    private void either(Address host, String kubeadm, String unit) {
        lines.add("On " + host + " with kubeadm: `" + kubeadm + "`. With a unit, " + unit);
    }

    private void ask(String command) {
        lines.add("Ask me `" + command + "`");
    }

    private boolean runs(Predicate<Version> which) {
        return seen.answered().stream().map(view -> view.status().version()).anyMatch(which);
    }

    private Refusal commands(String note) {
        return commands("", note);
    }

    /// `loss` comes before all else that is said about the steps.
    private Refusal commands(String loss, String note) {
        if (runs(version -> !version.hasLearners())) {
            return refusals.no(
                    WHY, "Give me an SSH login on its hosts. I can only print commands for etcd 3.4 or newer.");
        }
        var tls = seen.endpoints().getFirst().endpoint().scheme().equals("https");
        lines.addFirst(
                "On each host named below, open a root shell and keep it. Define down, up and tool in it, which the"
                        + " later steps use. With kubeadm type `"
                        + HandCommands.forKubeadm(tls) + "`. With a unit, put your own values into `"
                        + HandCommands.forUnit(tls) + "`");
        return refusals.no(
                WHY,
                (loss
                                        + "These steps do it by hand and delete nothing. Stop if one fails. Do not use"
                                        + " them if etcd runs with --wal-dir. "
                                        + (runs(version -> version.isAtLeast(3, 6, 0))
                                                ? ""
                                                : "Where there is no etcdutl, type etcdctl in its place. ")
                                        + note)
                                .strip()
                        + IntStream.range(0, lines.size())
                                .mapToObj(at -> "\n" + (at + 1) + ". " + lines.get(at) + ".")
                                .collect(Collectors.joining()));
    }
}
