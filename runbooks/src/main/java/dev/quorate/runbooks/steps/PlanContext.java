package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a plan for a cluster with a quorum starts from, and the steps that most of such plans have.
public record PlanContext(Ask ask, ClusterState seen, ClusterHealth.Clear health) {
    /// Returns the oldest version among the healthy members. All of them support what it supports.
    public Version version() {
        return health.versions().stream().min(Version::compareTo).orElseThrow();
    }

    public Generation generation() {
        return version().generation();
    }

    public boolean canMoveLeader() {
        return health.has(Capability.MOVE_LEADER);
    }

    /// Whether the next member joins a lone voter as a voter, which costs the quorum until it has started.
    public boolean needsSecondVoter() {
        return health.voters().size() == 1 && !health.has(Capability.LEARNERS);
    }

    /// Returns the change that adds a member at this peer URL, as a learner if the version has learners.
    public Change addMemberChange(Url peerUrl) {
        return version().hasLearners() ? new Change.AddLearner(peerUrl) : new Change.AddVoter(peerUrl);
    }

    public boolean isLeader(Member member) {
        return member.id().equals(health.leader());
    }

    /// Whether the member leads, or may be elected while a plan runs and can then hand the lead on.
    public boolean isOrMayBecomeLeader(Member member) {
        return isLeader(member)
                || (canMoveLeader()
                        && member.voter()
                        && health.healthy(member)
                        && nextLeader(member).isPresent());
    }

    /// Returns the peer URL for a new member on this host, with the scheme and the port of the others.
    public Url peerUrlAt(Address address) {
        var like = health.voters().getFirst().peerUrls().getFirst();
        return ObservedPod.at(address, seen)
                .map(ObservedPod::peerUrl)
                .orElseGet(() -> new Url(like.scheme(), address.value(), like.port()));
    }

    public Map<Address, String> hostNames() {
        return seen.reachedHosts()
                .collect(Collectors.toMap(
                        HostView.Reached::address, host -> host.facts().hostName()));
    }

    /// A new host may also be named as it calls itself.
    public Address resolveHost(Target target) {
        var named = hostNames().entrySet().stream()
                .filter(host -> host.getValue().equalsIgnoreCase(target.word()))
                .map(Map.Entry::getKey)
                .toList();
        return named.size() == 1 ? named.getFirst() : new Address(target.word());
    }

    /// Makes the plan for the member that X names, or refuses if X does not name exactly one.
    public Planned planForTarget(BiFunction<PlanContext, Member, Planned> plan) {
        return switch (ask.target("X").in(health, hostNames())) {
            case Target.None(var refusal) -> refusal;
            case Target.One(var member) -> plan.apply(this, member);
        };
    }

    /// Makes the plan with the comparison of data as its last step, where more than one voter is left to compare.
    public Plan plan(String title, List<HostFocus> places, Remarks words, List<Step> changes) {
        var steps = new ArrayList<>(changes);
        var healthy = forecast(changes).last().healthy();
        if (healthy > 1) {
            steps.add(VerifySteps.compareData(ask, healthy));
        }
        var remarks = new Remarks.Builder();
        remarks.addAll(words);
        if (healthy > 1) {
            VerifySteps.describeCompareCost(seen).ifPresent(remarks::add);
        }
        return planWithoutComparison(title, places, remarks.build(), steps);
    }

    /// For steps that leave the members as they are.
    public Plan planWithoutComparison(String title, List<HostFocus> places, Remarks words, List<Step> steps) {
        var focus = new ArrayList<>(places);
        var remarks = new Remarks.Builder();
        remarks.addAll(words);
        v2BackupHostsIn(steps)
                .filter(place -> places.stream().noneMatch(one -> one.address().equals(place.address())))
                .forEach(focus::add);
        OldReleaseRemarks.describeSubstitutes(version(), health.leader(), steps)
                .ifPresent(why -> remarks.add(Remark.Kind.DETAIL, why));
        return new Plan(
                title,
                ask,
                health.id(),
                version().toString(),
                seen.at(),
                Fingerprint.of(seen),
                Arithmetic.of(health),
                focus,
                remarks.build(),
                steps);
    }

    /// Returns the hosts on which these steps run `etcdctl backup`.
    private Stream<HostFocus> v2BackupHostsIn(List<Step> steps) {
        return steps.stream()
                .map(Step::action)
                .filter(Action.BackUpData.class::isInstance)
                .map(action -> ((Action.BackUpData) action).host())
                .flatMap(host -> v2BackupHosts().filter(place -> place.address().equals(host)))
                .map(EtcdHost::focus);
    }

    /// How quorum would go through these steps.
    public Forecast forecast(List<Step> steps) {
        return Forecast.of(Arithmetic.of(health), steps);
    }

    /// Returns the step that saves the data before any change: a snapshot, or a backup for etcd 2.
    public Step snapshotStep() {
        return health.has(Capability.SNAPSHOTS)
                ? v3SnapshotStep()
                : v2BackupStep(v2BackupHosts().findFirst().orElseThrow());
    }

    /// Like `snapshotStep`, but avoids the host of the leaving member if another host has the data too.
    public Step snapshotStepBefore(Member leavingMember) {
        return health.has(Capability.SNAPSHOTS)
                ? v3SnapshotStep()
                : v2BackupStep(v2BackupHosts()
                        .filter(place -> !leavingMember.isAt(place.address()))
                        .findFirst()
                        .or(() -> v2BackupHosts().findFirst())
                        .orElseThrow());
    }

    private Step v2BackupStep(EtcdHost place) {
        return HostSteps.backUpV2Data(place, FileTimestamp.suffix(seen), new Check.Anything(), Risk.CHANGING);
    }

    /// Returns the hosts of healthy voters that can run `etcdctl backup`, the most up-to-date follower first.
    public Stream<EtcdHost> v2BackupHosts() {
        return trustedVoters()
                .sorted(snapshotSourceOrder().reversed())
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .flatMap(view -> {
                    var host = seen.host(view.endpoint().address());
                    return EtcdHost.ifHoldsDataOf(host, view.status().memberId()).stream();
                });
    }

    private Step v3SnapshotStep() {
        var from = snapshotSource();
        var name = seen.nameOf(from).value();
        return new Step(
                "Save and verify a snapshot from " + name,
                Risk.READ_ONLY,
                name,
                new Check.Anything(),
                new Action.SaveSnapshot(from, ask.cluster() + "-" + FileTimestamp.of(seen) + ".db"),
                new ClusterCheck.SnapshotSince(seen.at()),
                new Undo.NotNeeded(),
                300);
    }

    /// Prefers the follower that has applied the most, because streaming a snapshot puts load on the member.
    private Url snapshotSource() {
        return trustedVoters()
                .max(snapshotSourceOrder())
                .flatMap(member -> seen.answeringAs(member.id()))
                .orElseThrow()
                .endpoint();
    }

    /// Returns the healthy voters whose data matches the majority's, as far as it was compared.
    private Stream<Member> trustedVoters() {
        return health.healthyVoters().stream().filter(member -> !health.isOutsideMajority(member.id()));
    }

    private Comparator<Member> snapshotSourceOrder() {
        return Comparator.<Member, Boolean>comparing(member -> !isLeader(member))
                .thenComparingLong(this::appliedIndex);
    }

    private long appliedIndex(Member member) {
        return health.health().get(member.id()) instanceof ClusterHealth.Healthy(_, _, var index) ? index : 0;
    }

    public Optional<Member> nextLeader(Member leader) {
        return health.nextLeader(leader.id());
    }

    /// Also covers a member that does not lead yet: leadership can change at any time, and a leader is never removed.
    public Step moveLeaderFrom(Member leader) {
        return moveLeader(leader, nextLeader(leader).orElseThrow());
    }

    public Step moveLeader(Member leader, Member to) {
        return new Step(
                "Move leadership from " + leader.where() + " to " + to.where() + (isLeader(leader) ? "" : " if needed"),
                Risk.CHANGING,
                leader.id().hex(),
                new ClusterCheck.Leads(leader.id()),
                new Action.MoveLeader(leader.id(), to.id()),
                new ClusterCheck.LedByAnother(leader.id()),
                new Undo.NotNeeded(),
                30);
    }

    /// Hands the lead from the present leader to `next`, while as many voters are healthy as now.
    public Step transferLeadership(Member leader, Member next, Check after) {
        return new Step(
                "Move leadership from " + leader.where() + " to " + next.where(),
                Risk.CHANGING,
                next.where(),
                new ClusterCheck.HealthyVoters(health.quorum().healthy()),
                new Action.MoveLeader(leader.id(), next.id()),
                after,
                new Undo.NotNeeded(),
                30);
    }

    public Step waitUntilAnotherLeads(Member member) {
        return VerifySteps.waitUntil(
                ask, "Wait for a leader other than " + member.where(), new ClusterCheck.LedByAnother(member.id()), 60);
    }

    public Step removeMember(Member member, Check before) {
        return new Step(
                "Remove member " + member.where(),
                Risk.DESTRUCTIVE,
                member.id().hex(),
                before,
                new Action.RemoveMember(member.id()),
                new ClusterCheck.Absent(member.id()),
                new Undo.Impossible("a removed member can only rejoin as a new member"),
                60);
    }

    /// Disarms CORRUPT once `voters` voters with the same data are left. Until then etcd refuses every write.
    public Step disarmCorrupt(int voters) {
        return new Step(
                "Disarm the CORRUPT alarm",
                Risk.CHANGING,
                ask.cluster().value(),
                new DataCheck.SameData(voters),
                new Action.DisarmCorrupt(),
                new DataCheck.NotCorrupt(),
                new Undo.NotNeeded(),
                30);
    }

    /// Verifies after the removal that all members are healthy or, if some were already failing, as many as before.
    public Step verifyAfterRemoval(Member removedMember) {
        var left = health.without(removedMember.id());
        var calm = left.alarms().isEmpty()
                && left.members().stream().allMatch(member -> member.voter() && left.healthy(member));
        return calm
                ? verifyHealth(left.members().size())
                : VerifySteps.waitUntil(
                        ask,
                        "Verify that " + Amounts.count(left.healthyVoters().size(), "member is", "members are")
                                + " still healthy",
                        new ClusterCheck.HealthyVoters(left.healthyVoters().size()),
                        60);
    }

    public Step verifyHealth(int voters) {
        return VerifySteps.allHealthy(ask, voters, health.revision(), 60);
    }
}
