package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Helpers that apply a check to the health, a unit or a data directory, or explain why the observation lacks that
/// part.
final class VerdictFactory {
    private VerdictFactory() {}

    static Verdict checkWithQuorum(ClusterState seen, Function<ClusterHealth.Clear, Verdict> question) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear -> question.apply(clear);
            // The diagnosis of a halted run explains several members better than a list of their answers.
            case ClusterHealth.NoQuorum(var findings) ->
                Verdict.not((new ClientAccess(seen).isQuorumUnknown()
                                ? "I cannot connect to any member"
                                : "the cluster has no quorum")
                        + (findings.size() == 1 ? " (" + findings.getFirst() + ")" : ""));
            case ClusterHealth.Blind(var reasons) -> Verdict.not(String.join(" ", reasons));
        };
    }

    /// Asks about the member with this peer URL. The check can never hold without it.
    static Verdict checkMemberAt(
            ClusterState seen, Url peerUrl, BiFunction<ClusterHealth.Clear, Member, Verdict> question) {
        return checkWithQuorum(
                seen,
                health -> health.withPeerUrl(peerUrl)
                        .map(member -> question.apply(health, member))
                        .orElse(Verdict.never("no member has the peer URL " + peerUrl)));
    }

    /// Asks about the member with this id. The check can never hold without it.
    static Verdict checkMemberById(
            ClusterState seen, MemberId id, BiFunction<ClusterHealth.Clear, Member, Verdict> question) {
        return checkWithQuorum(
                seen,
                health -> health.member(id)
                        .map(member -> question.apply(health, member))
                        .orElse(Verdict.never("member " + id + " is no longer in the cluster")));
    }

    /// `state` says what was observed, which is the evidence as well as the reason.
    static Verdict holdsIf(boolean condition, String state) {
        return condition ? Verdict.holds(state) : Verdict.not(state);
    }

    static Verdict reportUnreadRevision(Address host) {
        return Verdict.not("I cannot read the revision of the data on " + host + " right now");
    }

    /// People know a member by its host.
    static String describeMember(ClusterHealth.Clear health, MemberId id) {
        return health.member(id).map(Member::where).orElse("member " + id);
    }

    static String describeLeader(ClusterHealth.Clear health) {
        return health.leader().isNobody()
                ? "there is no leader"
                : "the leader is " + describeMember(health, health.leader());
    }

    static String describeMembers(ClusterHealth.Clear health) {
        return health.members().stream()
                .map(member -> member.where() + (member.learner() ? " (learner)" : ""))
                .collect(Collectors.joining(", "));
    }

    /// Removes the final period, because the enclosing sentence adds its own.
    static String dropFinalPeriod(String sentences) {
        return sentences.substring(0, sentences.length() - 1);
    }

    static Verdict checkUnit(ClusterState seen, Address host, Function<HostView.UnitFacts, Verdict> question) {
        return seen.unit(host).map(question).orElseGet(() -> Verdict.not(explainUnseenHost(seen, host)));
    }

    static Verdict checkDataDir(ClusterState seen, Address host, Function<HostView.DataDirectory, Verdict> question) {
        return seen.data(host).map(question).orElseGet(() -> Verdict.not(explainUnseenHost(seen, host)));
    }

    static String explainUnseenHost(ClusterState seen, Address host) {
        return seen.host(host)
                .map(view -> switch (view) {
                    case HostView.Unreached unreached -> "I cannot inspect " + host + ": " + unreached.why();
                    case HostView.Reached reached ->
                        reached.pod()
                                .map(pod -> "I cannot read the volume of " + pod.name()
                                        + pod.unread().stream()
                                                .map(why -> ": " + why)
                                                .findFirst()
                                                .orElse(""))
                                .orElse("I find no etcd unit on " + reached.address());
                })
                .orElse("I did not inspect " + host);
    }

    /// Returns the first check that has failed, or else the first that was not made, or else `proof`.
    static Verdict requireAll(Stream<Verdict> verdicts, String proof) {
        var unproven = verdicts.filter(one -> !(one instanceof Verdict.Holds)).toList();
        return unproven.stream()
                .filter(Verdict.Not.class::isInstance)
                .findFirst()
                .or(() -> unproven.stream().findFirst())
                .orElseGet(() -> Verdict.holds(proof));
    }
}
