package dev.quorate.runbooks.provision;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the files of a new host from an observation of the cluster, or says why it cannot. Pure.
///
/// Joining compares only peer URLs and needs unique names, so all other members are named by their ids. A member that
/// was added at the host's address and has never started is the host itself.
public record HostFileRenderer(ClusterState seen, ClusterHealth.Clear health, NewHost host) {
    /// A rendering, or why there is none.
    public sealed interface Result {}

    public record Rendered(RenderedHostFiles rendering) implements Result {}

    public record Refused(Refusal refusal) implements Result {}

    /// `pinned` is the id that the cluster must have, if one was given.
    public static Result render(ClusterState seen, Optional<ClusterId> pinned, NewHost host) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear
            when pinned.filter(id -> !id.equals(clear.id())).isPresent() ->
                refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        host,
                        "The endpoints of " + seen.name() + " answer as cluster " + clear.id()
                                + ", and the configuration pins " + pinned.get() + ".",
                        "Correct the endpoints, or cluster-id if the cluster was rebuilt.");
            case ClusterHealth.Clear clear -> new HostFileRenderer(seen, clear, host).renderOrRefuse();
            case ClusterHealth.NoQuorum(var findings) ->
                refuse(
                        RefusalCode.withoutSeenQuorum(seen),
                        host,
                        "No endpoint can read from a quorum, so I cannot get the member list: "
                                + String.join("; ", findings) + ".",
                        "Bring back a majority first, then render again.");
            case ClusterHealth.Blind(var reasons) ->
                refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        host,
                        "I cannot get a consistent view of the cluster: " + String.join(" ", reasons),
                        "Run `quorate check` and fix what it finds. Then render again.");
        };
    }

    private Result renderOrRefuse() {
        return refuseTakenAddress()
                .or(this::refuseTakenName)
                .or(() -> refuseWithoutCommonPort(
                        "peer", health.members().stream().map(Member::peerUrls).toList()))
                .or(() -> refuseWithoutCommonPort("client", startedClientUrls()))
                .or(this::refuseUnknownVersion)
                .orElseGet(() -> new Rendered(renderFiles()));
    }

    private static Result refuse(RefusalCode code, NewHost host, String why, String instead) {
        return new Refused(new Refusal(
                code, "I rendered nothing for " + host.name() + " at " + host.address() + ".", why, instead));
    }

    private Optional<Result> refuseTakenAddress() {
        return health.members().stream()
                .filter(member -> member.isAt(host.address()) && member.started())
                .findFirst()
                .map(member -> refuse(
                        RefusalCode.HOST_IN_USE,
                        host,
                        host.address() + " is member " + member.id() + " (" + member.name() + ") of " + seen.name()
                                + " already.",
                        "Give the new host's address. To bring this member back on its host, say "
                                + BotCommand.replace(host.address()) + " in a room of " + seen.name() + "."));
    }

    private Optional<Result> refuseTakenName() {
        return otherMembers().stream()
                .filter(member ->
                        member.name().equals(host.name()) || member.id().hex().equals(host.name()))
                .findFirst()
                .map(member -> refuse(
                        RefusalCode.INVALID_ARGUMENT,
                        host,
                        "A member of " + seen.name() + " is called " + host.name() + " already: " + member.id() + " at "
                                + member.where() + ".",
                        "Choose another name."));
    }

    private Optional<Result> refuseWithoutCommonPort(String kind, List<List<Url>> urls) {
        if (!SchemeAndPort.findCommon(urls).isEmpty()) {
            return Optional.empty();
        }
        var all = urls.stream().flatMap(List::stream).map(Url::toString).collect(Collectors.joining(", "));
        return Optional.of(refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                host,
                "The members' " + kind
                        + " URLs have no scheme and port in common, so I cannot tell which ones a new member"
                        + " should use: " + all + ".",
                "Write this host's files by hand, with another member's as the model. Then check them with"
                        + " `quorate check --config FILE FILES`."));
    }

    private Optional<Result> refuseUnknownVersion() {
        return oldestVersion().isEmpty()
                ? Optional.of(refuse(
                        RefusalCode.MEMBER_UNHEALTHY,
                        host,
                        "No member is healthy, so I cannot tell which version of etcd a new one must run.",
                        "Ask `health` in a room of " + seen.name() + " and repair a member first."))
                : Optional.empty();
    }

    private List<List<Url>> startedClientUrls() {
        return health.members().stream()
                .filter(Member::started)
                .map(Member::clientUrls)
                .toList();
    }

    private Optional<Member> findUnstartedMember() {
        return health.members().stream()
                .filter(member -> member.isAt(host.address()) && !member.started())
                .findFirst();
    }

    private List<Member> otherMembers() {
        return health.members().stream()
                .filter(member -> findUnstartedMember().filter(member::equals).isEmpty())
                .toList();
    }

    private List<SchemeAndPort> peerPorts() {
        return SchemeAndPort.findCommon(
                health.members().stream().map(Member::peerUrls).toList());
    }

    private List<SchemeAndPort> clientPorts() {
        return SchemeAndPort.findCommon(startedClientUrls());
    }

    /// Returns the oldest version, so that a new member does not bring in a newer one as a side effect.
    private Optional<Version> oldestVersion() {
        return health.versions().stream().min(Version::compareTo);
    }

    private EtcdConfigSection buildConfigSection() {
        return new JoinSettings(host, peerPorts(), clientPorts(), initialCluster())
                .toSection(oldestVersion().orElseThrow());
    }

    private String initialCluster() {
        var theirs = otherMembers().stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> member.id() + "=" + url));
        return Stream.concat(theirs, ownPeerUrls().stream().map(url -> host.name() + "=" + url))
                .collect(Collectors.joining(","));
    }

    private List<Url> ownPeerUrls() {
        return peerPorts().stream()
                .map(port -> port.toUrl(host.address().value()))
                .toList();
    }

    private RenderedHostFiles renderFiles() {
        var remarks = new ProvisionRemarks(seen, host, findUnstartedMember(), clientPorts(), peerPorts());
        var general = Stream.concat(remarks.toList().stream(), RaftLogReplay.warningFor(host.address(), seen).stream())
                .toList();
        return RenderedHostFiles.of(buildConfigSection(), general, remarks.forContainerLinux());
    }
}
