package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.PauseLimit;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.VersionHazards;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The defragmentations of one plan, the followers first: whether they may happen, their steps, and what the card
/// says.
///
/// - `areSure`: false if a compaction comes first and nobody knows what it leaves. The sizes are upper bounds then.
record DefragmentSchedule(PlanContext now, List<MemberPause> all, boolean areSure) {

    /// kube-apiserver fails its own check of etcd after this.
    private static final Duration API_SERVER_TIMEOUT = Duration.ofSeconds(2);

    /// Kubernetes' controller manager and scheduler exit when they cannot renew their lease for this long.
    private static final Duration LEASE_RENEW_LIMIT = Duration.ofSeconds(10);

    /// `bytes` is what the member has to copy.
    record MemberPause(MemberDatabase of, long bytes) {
        Duration duration() {
            return of.pauseFor(bytes);
        }
    }

    static DefragmentSchedule of(PlanContext now, List<MemberDatabase> members, ToLongFunction<MemberDatabase> copied) {
        var order = Comparator.comparing((MemberDatabase one) -> now.isLeader(one.member()))
                .thenComparing(MemberDatabase::where);
        var pauses = members.stream()
                .sorted(order)
                .map(one -> new MemberPause(one, copied.applyAsLong(one)))
                .toList();
        return new DefragmentSchedule(now, pauses, true);
    }

    static DefragmentSchedule withUpperBounds(PlanContext now, List<MemberDatabase> members) {
        return new DefragmentSchedule(
                now, of(now, members, MemberDatabase::usedBytes).all(), false);
    }

    /// Makes the plan unless something forbids every defragmentation.
    static Planned planIfAllowed(Ask ask, ClusterState seen, Function<PlanContext, Planned> plan) {
        var refusals = RefusalFactory.forRequest(ask);
        var blocked = BlockedMember.endpoints(seen);
        if (!blocked.isEmpty()) {
            return refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    seen.nameOf(blocked.getFirst())
                            + " is being defragmented, and I defragment only one member at a time.",
                    Remedy.beforeAskingAgain("Wait until it answers again, and do not restart it."));
        }
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && !health.has(Capability.QUOTA)) {
            return refusals.refuse(
                    RefusalCode.UNSUPPORTED_VERSION, "etcd 2 has no database file.", "There is nothing to do.");
        }
        return PlanPipeline.planWithQuorum(ask, seen, now -> {
            var refusal = refuseCorruptOrBlocked(now, refusals);
            return refusal.isPresent() ? refusal.get() : plan.apply(now);
        });
    }

    private static Optional<Refusal> refuseCorruptOrBlocked(PlanContext now, RefusalFactory refusals) {
        if (now.health().isCorrupt()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.ALARM_RAISED,
                    "The alarm CORRUPT is raised. I do not rewrite any database until it is clear which"
                            + " member has the correct data.",
                    Remedy.diagnose()));
        }
        return BlockedMember.in(now.seen(), now.health()).stream()
                .findFirst()
                .map(blocked -> refusals.refuse(
                        RefusalCode.MEMBER_UNHEALTHY,
                        blocked.words() + ". I defragment only one member at a time.",
                        "Ask again when it answers. If it stays silent, ask "
                                + BotCommand.diagnose(blocked.member().address()) + "."));
    }

    static Refusal refuseTooLittleGain(RefusalFactory refusals, List<MemberDatabase> asked) {
        var best = asked.stream()
                .max(Comparator.comparingLong(MemberDatabase::freeBytes))
                .orElseThrow();
        return refusals.refuse(
                RefusalCode.NOTHING_TO_DO,
                "A defragmentation would gain too little: " + best.where() + " would free "
                        + Amounts.bytes(best.freeBytes()) + " of " + Amounts.bytes(best.fileBytes())
                        + (asked.size() > 1 ? ", and no other member would free more." : "."),
                "Ask `space` to see what fills the database.");
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    List<MemberDatabase> members() {
        return all.stream().map(MemberPause::of).toList();
    }

    /// Where sizes are only upper bounds, the checks before each step decide instead.
    Optional<Refusal> findRefusal(RefusalFactory refusals) {
        return all.stream()
                .flatMap(one -> checkDiskSpace(one, refusals)
                        .or(() -> checkLivenessLimit(one, refusals))
                        .or(() -> checkEtcdVersion(one, refusals))
                        .or(() -> checkLeaderCanMove(one, refusals))
                        .stream())
                .findFirst();
    }

    private Optional<Refusal> checkDiskSpace(MemberPause one, RefusalFactory refusals) {
        var needed = MemberDatabase.diskNeededFor(areSure ? one.bytes() : 0);
        return one.of()
                .diskBytes()
                .filter(free -> free < needed)
                .map(free -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "The data disk of " + one.of().where() + " has " + Amounts.bytes(free)
                                + " free. etcd writes a new file before it deletes the old one, and needs "
                                + (areSure ? "" : "more than ") + Amounts.bytes(needed) + " for that.",
                        Remedy.beforeAskingAgain(
                                "Make room on that disk, but delete nothing in etcd's `member` directory.")));
    }

    private Optional<Refusal> checkLivenessLimit(MemberPause one, RefusalFactory refusals) {
        return one.of()
                .findExceededLimit(one.duration())
                .filter(_ -> areSure)
                .map(limit -> refusals.refuse(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        one.of().where() + " would not answer for about " + Amounts.seconds(one.duration())
                                + ", or twice as long on a slow disk. " + limit.describe() + ".",
                        "Work on one member at a time, while all others are healthy. "
                                + describeManualDefrag(limit, one.of())));
    }

    private static String describeManualDefrag(PauseLimit limit, MemberDatabase one) {
        var online = " Then run `etcdctl --endpoints=" + one.endpoint()
                + " --command-timeout=30m defrag` with your certificates.";
        var offline = "Stop k3s on that server, run `etcdutl defrag --data-dir /var/lib/rancher/k3s/server/db/etcd`"
                + " of etcd's own version, and start k3s again.";
        return switch (limit) {
            case KUBEADM ->
                "If etcd is a pod, raise the probe's `failureThreshold` in " + Container.MANIFEST
                        + ", which restarts it." + online;
            case RKE2 ->
                "Raise the failure threshold of etcd's liveness probe in RKE2's configuration, and restart RKE2 there."
                        + online;
            case POD_PROBE ->
                ObservedPod.all(one.seen())
                                .allMatch(pod -> pod.facts().storage().followsPod())
                        ? "Raise the probe's `failureThreshold` in the StatefulSet, wait for its rollout, and ask"
                                + " again."
                        : "Do not change the probe yet, because new pods may not have the data. Ask `diagnose`.";
            case K3S -> offline;
            case K3S_OR_RKE2 ->
                offline + " For RKE2, set `managed-by: rke2` in my configuration instead, and ask again.";
        };
    }

    /// Refuses a release that can damage its data in a defragmentation, unless writes are refused already.
    private Optional<Refusal> checkEtcdVersion(MemberPause one, RefusalFactory refusals) {
        var row = VersionEffect.DEFRAG_CRASH_PARTS_REVISIONS;
        var version = one.of().version();
        return refusals.refuseIf(
                row.in(version) && !now.health().isFull(),
                RefusalCode.UNSUPPORTED_VERSION,
                row.describeIn(version),
                Remedy.beforeAskingAgain("First install the newest " + version.major() + "." + version.minor()
                        + " release, one member at a time."));
    }

    /// Leases expire while the leader is blocked, which is worth it only if writes are refused already.
    private Optional<Refusal> checkLeaderCanMove(MemberPause one, RefusalFactory refusals) {
        return refusals.refuseIf(
                staysLeader(one.of()) && !now.health().isFull(),
                RefusalCode.WRONG_MEMBER_ROLE,
                one.of().where() + " is the leader, and I cannot move leadership now. No client could renew a lease"
                        + " while that member is being defragmented.",
                Remedy.diagnose().withCaution("Finish the upgrade or the membership change first."));
    }

    private boolean staysLeader(MemberDatabase one) {
        return now.isLeader(one.member())
                && now.health().quorum().healthy() > 1
                && chooseNextLeader(one.member()).isEmpty();
    }

    List<Step> steps() {
        var steps = new ArrayList<Step>();
        for (var one : all) {
            var member = one.of().member();
            var heir = chooseNextLeader(member);
            if (now.isLeader(member) && heir.isPresent()) {
                steps.add(now.transferLeadership(member, heir.get(), new ClusterCheck.LedByAnother(member.id())));
            }
            var heirId = heir.map(Member::id).orElse(MemberId.NOBODY);
            var millis = one.duration().toMillis();
            steps.add(new Step(
                    "Defragment " + member.where(),
                    Risk.CHANGING,
                    member.where(),
                    new SpaceCheck.MayBlock(member.id(), now.health().quorum().healthy()),
                    new Action.Defragment(member.id(), one.of().endpoint(), heirId, millis),
                    new SpaceCheck.Shrunk(member.id(), one.of().fileBytes()),
                    new Undo.NotNeeded(),
                    Math.clamp(10 * one.duration().toSeconds(), 300, 3600)));
        }
        return steps;
    }

    /// Prefers a voter that is done or needs no turn, so that the lead moves only once.
    private Optional<Member> chooseNextLeader(Member member) {
        var order = members().stream().map(MemberDatabase::member).toList();
        return now.health().healthyVoters().stream()
                .filter(other -> !other.equals(member))
                .filter(other -> {
                    var move = new Change.MoveLeader(member.id(), other.id());
                    return Guard.objection(move, now.health(), other.peerUrls().getFirst())
                            .isEmpty();
                })
                .min(Comparator.comparingInt(order::indexOf));
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        all.forEach(one -> remarks.add(Remark.Kind.DETAIL, describeGain(one)));
        var freed = all.stream()
                .mapToLong(one -> one.of().fileBytes() - one.bytes())
                .sum();
        remarks.add("Defragmenting frees " + (areSure ? "" : "at least ") + Amounts.bytes(freed)
                + (all.size() > 1 ? " in all." : "."));
        var unseen = members().stream()
                .filter(one -> one.diskBytes().isEmpty())
                .map(MemberDatabase::where)
                .toList();
        if (!unseen.isEmpty()) {
            var most = all.stream().mapToLong(MemberPause::bytes).max().orElseThrow();
            remarks.add(
                    Remark.Kind.WARNING,
                    "I cannot see the data disk of " + String.join(", ", unseen) + ". Check that "
                            + Amounts.plural(unseen.size(), "it", "each") + " has "
                            + Amounts.bytes(MemberDatabase.diskNeededFor(most))
                            + " free.");
        }
        for (var row : VersionEffect.values()) {
            // The disks that can be seen are checked before each step.
            members().stream()
                    .filter(one -> row != VersionEffect.DEFRAG_ERROR_PANICS
                            || one.diskBytes().isEmpty())
                    .map(MemberDatabase::version)
                    .filter(version -> row.moment() == VersionEffect.Moment.DEFRAGMENTING && row.in(version))
                    .min(Version::compareTo)
                    .ifPresent(version -> remarks.add(VersionHazards.warn(row, version)));
        }
        members().stream()
                .filter(this::staysLeader)
                .forEach(one -> remarks.add(
                        Remark.Kind.WARNING,
                        one.where() + " stays the leader, because I do not move leadership during an upgrade or a"
                                + " membership change. No client can renew a lease while it is being defragmented."));
        remarks.add(describeClientImpact());
        return remarks.build();
    }

    private String describeGain(MemberPause one) {
        var file = one.of().fileBytes();
        return "Defragmenting " + one.of().where() + " frees " + Amounts.bytes(file - one.bytes()) + " of "
                + Amounts.bytes(file)
                + (areSure
                        ? ". That member will not answer clients for about "
                        : ", plus whatever the compaction removes. That member will not answer clients for up to"
                                + " about ")
                + Amounts.seconds(one.duration()) + ".";
    }

    private Remark describeClientImpact() {
        if (now.health().quorum().healthy() == 1) {
            return Remark.warning("No other member is up, so all clients must wait during the defragmentation.");
        }
        var longest = all.stream()
                .map(MemberPause::duration)
                .filter(_ -> MemberDatabase.servesKubernetes(now.seen()).orElse(false))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        var words = "While a member is being defragmented, it still counts toward the quorum."
                + " Its clients wait, or switch to another member."
                + (longest.compareTo(API_SERVER_TIMEOUT) > 0
                        ? " A Kubernetes API server that uses only its local member, as with kubeadm, is"
                                + " not ready during that time."
                        : "")
                + (longest.multipliedBy(2).compareTo(LEASE_RENEW_LIMIT) > 0
                        ? " A pause of more than " + Amounts.duration(LEASE_RENEW_LIMIT)
                                + " can restart the controller manager and the scheduler on that node."
                        : "")
                + " If a member becomes the leader before I defragment it, I first move leadership to"
                + " another member.";
        var affectsKubernetes = longest.compareTo(API_SERVER_TIMEOUT) > 0
                || longest.multipliedBy(2).compareTo(LEASE_RENEW_LIMIT) > 0;
        return Remark.of(affectsKubernetes ? Remark.Kind.NOTE : Remark.Kind.DETAIL, words);
    }

    /// Says why the other members get no turn.
    List<String> explainSkippedMembers() {
        var taken = members().stream().map(MemberDatabase::member).toList();
        return now.health().members().stream()
                .filter(member -> !taken.contains(member))
                .map(member -> "I skip " + member.where() + ", because "
                        + (member.learner()
                                ? "etcd cannot defragment a learner."
                                : now.health().healthy(member) ? "it would free too little space." : "it is down."))
                .toList();
    }
}
