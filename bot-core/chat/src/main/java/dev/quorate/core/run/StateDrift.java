package dev.quorate.core.run;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.FactChange;
import dev.quorate.core.fingerprint.FactKind;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Effects.Fact;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the changes between two observations that none of our steps explains. Such a change stops a run, because
/// the plan was approved for a different state. These changes are explained:
///
/// - facts about a host that a step has touched, except its machine id
/// - a new boot id, once `RebootRecovery` has put back what the boot took, and an etcd that the boot has started
/// - members that this plan removes or adds, and the exit of etcd on a removed member, but not its return to the list
/// - a new leader (the guard checks that before each step), and a voter that recovered and shows its version again
/// - if there was no quorum, all facts about members once a step has started one
/// - in a restore of keys, everything but the cluster's id, its quorum and its alarms
/// - in a renewal of certificates, units that come and go; and all facts about members if there was no quorum
/// - all facts about members while a plan stops a cluster that served, and once `stop member` has stopped its host
/// - the quorum that the restart of a member costs a cluster of one or two
/// - all facts about the members of a restored cluster that is expected to refuse our login
/// - a new pod, template or ConfigMap, as far as [PodDrift] allows it
/// - the health of a member that the plan joins, and the quorum that depends on it
/// - the quorum that a lone etcd 2 voter loses when a step adds a second voter
public final class StateDrift {
    private StateDrift() {}

    /// Returns the differences that currently block this run's next step. The second half of a restart gives back what
    /// the first has taken, as an undo does.
    public static List<Fingerprint.Difference> findBlocking(RunProgress run, Fingerprint now) {
        return findBlocking(run.plan(), run.mark(), run.begun(), run.baseline(), now);
    }

    /// The same for a run that has not begun: `lastBegun` and `baseline` are what its progress will have at `mark`.
    public static List<Fingerprint.Difference> findBlocking(
            Plan plan, Mark mark, int lastBegun, Fingerprint baseline, Fingerprint now) {
        return mark.isUndo() || plan.bringsBack(mark.step())
                ? findBlockingUndo(plan, lastBegun, baseline, now)
                : findUnexplained(plan, lastBegun, baseline, now).stream()
                        .filter(difference -> !isNewBoot(new FactChange(difference)))
                        .toList();
    }

    /// Whether one of these differences can never go away: a removed member's id does not return, and neither does a
    /// machine that was installed anew, or a deleted pod.
    public static boolean isPermanent(List<Fingerprint.Difference> differences) {
        var hasList = read(differences).noneMatch(change -> change.kind() == FactKind.CLUSTER);
        return read(differences).anyMatch(change -> switch (change.kind()) {
            case MEMBER -> hasList && change.isGone();
            case POD -> !change.isGone();
            case MACHINE -> !change.hasAppeared() && !change.isGone() && !change.isReachability();
            default -> false;
        });
    }

    /// Whether a member that this run has removed is in the member list again. The cluster has then lost data.
    public static boolean hasRemovedMemberBack(RunProgress run, List<Fingerprint.Difference> differences) {
        return read(differences).anyMatch(one -> isRemovedMemberBack(run.plan(), run.begun(), run.baseline(), one));
    }

    /// Whether all that differs is that a cluster without quorum has one again, and which members run for that.
    public static boolean isQuorumBack(List<Fingerprint.Difference> differences) {
        return read(differences).anyMatch(FactChange::isQuorumBack)
                && read(differences).allMatch(change -> change.kind().isFromEtcd() || change.kind() == FactKind.RUN);
    }

    private static Stream<FactChange> read(List<Fingerprint.Difference> differences) {
        return differences.stream().map(FactChange::new);
    }

    private static boolean isNewBoot(FactChange change) {
        return change.kind() == FactKind.BOOT && !change.hasAppeared() && !change.isGone();
    }

    /// A boot starts an enabled unit, and etcd writes a log into an empty directory. The checks of the steps decide
    /// what that means.
    private static boolean isStartedByBoot(Plan plan, Fingerprint now, FactChange change) {
        var seen = new FingerprintReader(now);
        return change.showsStart()
                && seen.bootIds().keySet().stream()
                        .anyMatch(host -> change.isOn(host) && !seen.hasSameBootAs(plan.fingerprint(), host));
    }

    /// `lastBegun` is the last step that may have acted, 0 for none. The id of a member
    /// that the plan added is found in either observation by its peer URL.
    public static List<Fingerprint.Difference> findUnexplained(
            Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        var differences = baseline.differences(now);
        if (differences.isEmpty()) {
            return differences;
        }
        var ours = changedMemberIds(plan, lastBegun, baseline);
        ours.addAll(changedMemberIds(plan, lastBegun, now));
        var touched = touchedHosts(plan, lastBegun);
        var leaving = removedMemberHosts(plan, lastBegun);
        var ignoresClusterFacts = mayHaveRegainedQuorum(plan, lastBegun, baseline)
                || (plan.renewsCertificates() && hasNoQuorum(plan.fingerprint()))
                || (plan.onlyStops() && effectsSoFar(plan, lastBegun).anyMatch(Effects::stops))
                || isLockedOutAsPlanned(plan, lastBegun)
                || isQuorumLostAsPlanned(plan, lastBegun, now)
                || isSplitOver(plan, lastBegun, baseline, now)
                || isStoppedOnPurpose(plan, lastBegun, baseline, now);
        return read(differences)
                .filter(change -> !(ignoresClusterFacts && change.kind().isFromEtcd()))
                .filter(change ->
                        !(change.kind() == FactKind.RUN && (isOnAny(leaving, change) || plan.renewsCertificates())))
                .filter(change ->
                        !isExplained(change, ours, touched) || isRemovedMemberBack(plan, lastBegun, baseline, change))
                .filter(change ->
                        !plan.restoresKeys() || change.kind() == FactKind.CLUSTER || change.kind() == FactKind.ALARM)
                .filter(change -> !isStartedByBoot(plan, now, change))
                .filter(change -> !isPlannedAlarmChange(plan, lastBegun, change))
                .filter(change -> !isPlannedPromotion(plan, lastBegun, change))
                .filter(change -> !isJoinedMemberRestarting(plan, change))
                .filter(change -> !isHarmlessManifest(plan, change))
                .filter(change -> !(PodDrift.isAboutPod(change) && PodDrift.isHarmless(plan, lastBegun, change)))
                .map(FactChange::difference)
                .toList();
    }

    /// Returns the unexplained differences that forbid an undo: another cluster, other members, another
    /// machine. A reboot or the death of another voter does not forbid removing our own learner, and the guard
    /// checks each such step. Without a quorum nobody reports the members, and the voter that we stopped may be
    /// the missing one. Nor does a quorum forbid it that has come back during a recovery, or the sides of a split
    /// that the undo starts again.
    public static List<Fingerprint.Difference> findBlockingUndo(
            Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        var touched = touchedHosts(plan, lastBegun);
        var isLost = hasNoQuorum(now);
        var mayBeSplit = !plan.hostsBySplitSide().isEmpty()
                && plan.steps().stream().limit(lastBegun).noneMatch(Step::pointOfNoReturn);
        var isBack = hasNoQuorum(baseline) && new FingerprintReader(now).isServedBy(plan.clusterId());
        return read(findUnexplained(plan, lastBegun, baseline, now))
                .filter(change -> switch (change.kind()) {
                    case CLUSTER, MEMBER -> !isLost && !isBack && !mayBeSplit;
                    case MACHINE -> isOnAny(touched, change) && !change.isReachability();
                    default -> false;
                })
                .map(FactChange::difference)
                .toList();
    }

    private static boolean isOnAny(Set<Address> hosts, FactChange change) {
        return hosts.stream().anyMatch(change::isOn);
    }

    /// Returns the next baseline after a step was verified: the new fingerprint, but with the old facts where the
    /// new ones are unexplained. A change during a step thus stops the run before its next step, unless it is gone
    /// by then.
    static Fingerprint nextBaseline(Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        return new FingerprintReader(now).without(findUnexplained(plan, lastBegun, baseline, now));
    }

    /// etcd never gives out a removed id again. If it is back, the others have fallen back to old disks, or have
    /// founded the cluster again. The data of the removed member may then be the only copy.
    private static boolean isRemovedMemberBack(Plan plan, int lastBegun, Fingerprint baseline, FactChange change) {
        return !hasNoQuorum(baseline)
                && change.kind() == FactKind.MEMBER
                && change.hasAppeared()
                && explainedFacts(plan, lastBegun)
                        .anyMatch(fact -> fact instanceof Fact.Exit(var id) && change.isAbout(id));
    }

    /// etcd may raise an alarm for more members until the step that disarms it. That alarm is the reason for the plan.
    /// NOSPACE also returns after that step, as long as the database is full.
    private static boolean isPlannedAlarmChange(Plan plan, int lastBegun, FactChange change) {
        var mayReturn = change.isAlarm(Alarm.Kind.NOSPACE);
        var steps = change.isGone()
                ? plan.steps().subList(0, lastBegun)
                : plan.steps().subList(mayReturn ? 0 : lastBegun, plan.steps().size());
        return steps.stream()
                .flatMap(step -> step.effects().explains().stream())
                .anyMatch(fact -> fact instanceof Fact.Alarms(var kind) && change.isAlarm(kind));
    }

    /// A second manifest of etcd matters only if it appears, on a host that the plan works on.
    private static boolean isHarmlessManifest(Plan plan, FactChange change) {
        return change.kind() == FactKind.MANIFEST
                && (change.isGone() || plan.focus().stream().noneMatch(host -> change.isOn(host.address())));
    }

    /// Whether a learner that existed before this plan was promoted by it and is otherwise unchanged.
    private static boolean isPlannedPromotion(Plan plan, int lastBegun, FactChange change) {
        return change.kind() == FactKind.MEMBER
                && explainedFacts(plan, lastBegun)
                        .anyMatch(fact -> fact instanceof Fact.Promotion(var url) && change.isPromotionAt(url));
    }

    private static boolean hasNoQuorum(Fingerprint observed) {
        return new FingerprintReader(observed).hasNoQuorum();
    }

    /// Once a step has started a member, a cluster that had no quorum may have one again.
    private static boolean mayHaveRegainedQuorum(Plan plan, int lastBegun, Fingerprint baseline) {
        return hasNoQuorum(baseline)
                && effectsSoFar(plan, lastBegun)
                        .anyMatch(effects -> effects.starts().isPresent());
    }

    private static boolean isLockedOutAsPlanned(Plan plan, int lastBegun) {
        return plan.steps().stream().anyMatch(step -> step.after() instanceof RecoveryCheck.ServesOrDenies)
                && effectsSoFar(plan, lastBegun).anyMatch(Effects::runsUnit);
    }

    /// Once a step has stopped the member that was a cluster of its own, the others can be seen.
    private static boolean isSplitOver(Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        return baseline.isSplit()
                && (new FingerprintReader(now).isServedBy(plan.clusterId())
                        || (hasNoQuorum(now) && findJoinedMember(plan).isPresent()))
                && effectsSoFar(plan, lastBegun).anyMatch(Effects::stops);
    }

    /// Adding a voter to a lone voter costs the quorum until the new one has started. Undoing a lone start also leaves
    /// no quorum, and so does the stop of a member that cannot be spared.
    private static boolean isQuorumLostAsPlanned(Plan plan, int lastBegun, Fingerprint now) {
        return hasNoQuorum(now)
                && plan.steps().subList(0, lastBegun).stream()
                        .anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone
                                || plan.causesOutage(step)
                                || (step.effects().stops()
                                        && !plan.start().quorum().holds()
                                        && findJoinedMember(plan).isPresent())
                                || (step.risk() == Risk.DISASTER
                                        && step.effects().quorum() instanceof Change.AddVoter));
    }

    /// Returns the member that somebody else has added, and that this plan joins.
    private static Optional<MemberId> findJoinedMember(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.before() instanceof CureCheck.NeverJoined(_, var member, _)
                        ? Stream.of(member)
                        : Stream.empty())
                .findFirst();
    }

    /// That member may need a restart to drop its temporary settings.
    private static boolean isJoinedMemberRestarting(Plan plan, FactChange change) {
        return (change.kind() == FactKind.HEALTH || change.kind() == FactKind.VERSION)
                && findJoinedMember(plan).stream().anyMatch(change::isAbout);
    }

    /// A healthy majority is stopped on purpose: for a member that has the data which it lacks, or for a restore. The
    /// restore was approved for a cluster that serves, so a quorum that comes and goes meanwhile changes nothing.
    private static boolean isStoppedOnPurpose(Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        var isMeant = plan.makesItAnew()
                ? !hasNoQuorum(plan.fingerprint())
                        && (hasNoQuorum(now) || new FingerprintReader(now).hasSameClusterAs(plan.fingerprint()))
                : (!hasNoQuorum(baseline) || !plan.hostsBySplitSide().isEmpty())
                        && plan.steps().stream().anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone);
        return isMeant
                && effectsSoFar(plan, lastBegun)
                        .anyMatch(
                                effects -> effects.stops() || effects.etcd() instanceof Effects.Lifecycle.LeftToKubelet)
                && effectsSoFar(plan, lastBegun)
                        .noneMatch(effects -> effects.starts().isPresent());
    }

    private static boolean isExplained(FactChange change, Set<MemberId> members, Set<Address> hosts) {
        var isOurMember = members.stream().anyMatch(change::isAbout);
        return switch (change.kind()) {
            case LEADER -> true;
            case HEALTH -> change.isRecovery() || isOurMember;
            case VERSION -> change.hasAppeared() || isOurMember;
            case MEMBER -> isOurMember;
            case UNIT, RUN, DATA -> isOnAny(hosts, change);
            case CLUSTER, ALARM, MACHINE, BOOT, MANIFEST, POD, TEMPLATE, CONFIGMAP, OTHER -> false;
        };
    }

    /// Returns the members that the steps so far remove or add.
    private static Set<MemberId> changedMemberIds(Plan plan, int lastBegun, Fingerprint observed) {
        return explainedFacts(plan, lastBegun)
                .flatMap(fact -> switch (fact) {
                    case Fact.Member(var id) -> Stream.of(id);
                    case Fact.MemberAt(var url) -> memberIdsAt(url, observed);
                    case Fact.Host _, Fact.Exit _, Fact.Promotion _, Fact.Alarms _, Fact.Identity _ ->
                        Stream.<MemberId>empty();
                })
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Stream<Effects> effectsSoFar(Plan plan, int lastBegun) {
        return plan.steps().stream().limit(lastBegun).map(Step::effects);
    }

    private static Stream<Fact> explainedFacts(Plan plan, int lastBegun) {
        return effectsSoFar(plan, lastBegun).flatMap(effects -> effects.explains().stream());
    }

    private static Stream<MemberId> memberIdsAt(Url peerUrl, Fingerprint observed) {
        return new FingerprintReader(observed)
                .members().entrySet().stream()
                        .filter(member -> member.getValue().isAt(peerUrl))
                        .map(Map.Entry::getKey);
    }

    /// Returns the hosts of the members removed so far. etcd exits there on its own, before a step stops its unit.
    private static Set<Address> removedMemberHosts(Plan plan, int lastBegun) {
        var gone = explainedFacts(plan, lastBegun)
                .flatMap(fact -> fact instanceof Fact.Exit(var id) ? Stream.of(id) : Stream.empty())
                .collect(Collectors.toSet());
        return plan.start().seats().stream()
                .filter(seat -> gone.contains(seat.id()))
                .map(Arithmetic.Seat::address)
                .collect(Collectors.toSet());
    }

    /// Returns the hosts touched so far.
    private static Set<Address> touchedHosts(Plan plan, int lastBegun) {
        return explainedFacts(plan, lastBegun)
                .flatMap(fact -> fact instanceof Fact.Host(var host) ? Stream.of(host) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
