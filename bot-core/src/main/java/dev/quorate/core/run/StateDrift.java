package dev.quorate.core.run;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.MemberFact;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Effects.Fact;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
                        .filter(difference -> !isNewBoot(difference))
                        .toList();
    }

    /// Whether one of these differences can never go away: a removed member's id does not return, and neither does a
    /// machine that was installed anew, or a deleted pod.
    public static boolean isPermanent(List<Fingerprint.Difference> differences) {
        var hasList = differences.stream().noneMatch(one -> one.kind().equals("cluster"));
        return differences.stream().anyMatch(one -> switch (one.kind()) {
            case "member" -> hasList && one.is().isEmpty();
            case "pod" -> !one.is().isEmpty();
            case "machine" -> Stream.of(one.was(), one.is()).noneMatch(id -> id.isEmpty() || isUnreached(id));
            default -> false;
        });
    }

    /// Whether a member that this run has removed is in the member list again. The cluster has then lost data.
    public static boolean hasRemovedMemberBack(RunProgress run, List<Fingerprint.Difference> differences) {
        return differences.stream().anyMatch(one -> isRemovedMemberBack(run.plan(), run.begun(), run.baseline(), one));
    }

    /// Whether all that differs is that a cluster without quorum has one again, and which members run for that.
    public static boolean isQuorumBack(List<Fingerprint.Difference> differences) {
        return differences.stream()
                        .anyMatch(one -> one.was().equals(Fingerprint.NO_QUORUM)
                                && ClusterId.parse(one.is()).isPresent())
                && differences.stream()
                        .allMatch(one -> isClusterFact(one) || one.kind().equals("run"));
    }

    private static boolean isNewBoot(Fingerprint.Difference difference) {
        return difference.kind().equals("boot")
                && !difference.was().isEmpty()
                && !difference.is().isEmpty();
    }

    /// A boot starts an enabled unit, and etcd writes a log into an empty directory. The checks of the steps decide
    /// what that means.
    private static boolean isStartedByBoot(Plan plan, Fingerprint now, Fingerprint.Difference difference) {
        var key = "boot/" + difference.subject();
        var boot = now.facts().get(key);
        return boot != null
                && !boot.equals(plan.fingerprint().facts().get(key))
                && switch (difference.kind()) {
                    case "run" -> difference.is().equals("up");
                    case "data" -> difference.is().startsWith(difference.was().replace(" without a log", " of "));
                    default -> false;
                };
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
        return differences.stream()
                .filter(difference -> !(ignoresClusterFacts && isClusterFact(difference)))
                .filter(difference -> !(difference.kind().equals("run")
                        && (leaving.contains(difference.subject()) || plan.renewsCertificates())))
                .filter(difference -> !isExplained(difference, ours, touched)
                        || isRemovedMemberBack(plan, lastBegun, baseline, difference))
                .filter(difference ->
                        !plan.restoresKeys() || List.of("cluster", "alarm").contains(difference.kind()))
                .filter(difference -> !isStartedByBoot(plan, now, difference))
                .filter(difference -> !isPlannedAlarmChange(plan, lastBegun, difference))
                .filter(difference -> !isPlannedPromotion(plan, lastBegun, difference))
                .filter(difference -> !isJoinedMemberRestarting(plan, difference))
                .filter(difference -> !isHarmlessManifest(plan, difference))
                .filter(difference ->
                        !(PodDrift.isAboutPod(difference) && PodDrift.isHarmless(plan, lastBegun, difference)))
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
        var isBack = hasNoQuorum(baseline)
                && plan.clusterId().hex().equals(now.facts().get("cluster"));
        return findUnexplained(plan, lastBegun, baseline, now).stream()
                .filter(difference -> switch (difference.kind()) {
                    case "cluster", "member" -> !isLost && !isBack && !mayBeSplit;
                    case "machine" ->
                        touched.contains(difference.subject())
                                && !isUnreached(difference.is())
                                && !isUnreached(difference.was());
                    default -> false;
                })
                .toList();
    }

    private static boolean isUnreached(String machine) {
        return machine.equals(Fingerprint.NOT_REACHED);
    }

    /// Returns the next baseline after a step was verified: the new fingerprint, but with the old facts where the
    /// new ones are unexplained. A change during a step thus stops the run before its next step, unless it is gone
    /// by then.
    static Fingerprint nextBaseline(Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        var facts = new TreeMap<>(now.facts());
        findUnexplained(plan, lastBegun, baseline, now).forEach(strange -> {
            if (strange.was().isEmpty()) {
                facts.remove(strange.key());
            } else {
                facts.put(strange.key(), strange.was());
            }
        });
        return new Fingerprint(facts);
    }

    /// etcd never gives out a removed id again. If it is back, the others have fallen back to old disks, or have
    /// founded the cluster again. The data of the removed member may then be the only copy.
    private static boolean isRemovedMemberBack(
            Plan plan, int lastBegun, Fingerprint baseline, Fingerprint.Difference difference) {
        return !hasNoQuorum(baseline)
                && difference.kind().equals("member")
                && difference.was().isEmpty()
                && explainedFacts(plan, lastBegun)
                        .anyMatch(fact ->
                                fact instanceof Fact.Exit(var id) && id.hex().equals(difference.subject()));
    }

    /// etcd may raise an alarm for more members until the step that disarms it. That alarm is the reason for the plan.
    /// NOSPACE also returns after that step, as long as the database is full.
    private static boolean isPlannedAlarmChange(Plan plan, int lastBegun, Fingerprint.Difference difference) {
        var mayReturn = difference.key().endsWith("/" + Alarm.Kind.NOSPACE);
        var steps = difference.is().isEmpty()
                ? plan.steps().subList(0, lastBegun)
                : plan.steps().subList(mayReturn ? 0 : lastBegun, plan.steps().size());
        return difference.kind().equals("alarm")
                && steps.stream()
                        .flatMap(step -> step.effects().explains().stream())
                        .anyMatch(fact -> fact instanceof Fact.Alarms(var kind)
                                && difference.key().endsWith("/" + kind));
    }

    /// A second manifest of etcd matters only if it appears, on a host that the plan works on.
    private static boolean isHarmlessManifest(Plan plan, Fingerprint.Difference difference) {
        return difference.kind().equals("manifest")
                && (difference.is().isEmpty()
                        || plan.focus().stream()
                                .noneMatch(host -> difference.subject().startsWith(host.address() + "/")));
    }

    /// Whether a learner that existed before this plan was promoted by it and is otherwise unchanged.
    private static boolean isPlannedPromotion(Plan plan, int lastBegun, Fingerprint.Difference difference) {
        return difference.kind().equals("member")
                && MemberFact.parse(difference.was())
                        .filter(was -> was.learner()
                                && MemberFact.parse(difference.is()).equals(Optional.of(was.promoted())))
                        .filter(was -> explainedFacts(plan, lastBegun)
                                .anyMatch(fact -> fact instanceof Fact.Promotion(var url) && was.isAt(url)))
                        .isPresent();
    }

    private static boolean hasNoQuorum(Fingerprint observed) {
        return Fingerprint.NO_QUORUM.equals(observed.facts().get("cluster"));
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
                && (plan.clusterId().hex().equals(now.facts().get("cluster"))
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
    private static boolean isJoinedMemberRestarting(Plan plan, Fingerprint.Difference difference) {
        return List.of("health", "version").contains(difference.kind())
                && findJoinedMember(plan).map(MemberId::hex).equals(Optional.of(difference.subject()));
    }

    /// A healthy majority is stopped on purpose: for a member that has the data which it lacks, or for a restore. The
    /// restore was approved for a cluster that serves, so a quorum that comes and goes meanwhile changes nothing.
    private static boolean isStoppedOnPurpose(Plan plan, int lastBegun, Fingerprint baseline, Fingerprint now) {
        var isMeant = plan.makesItAnew()
                ? !hasNoQuorum(plan.fingerprint()) && (hasNoQuorum(now) || isSameCluster(plan.fingerprint(), now))
                : (!hasNoQuorum(baseline) || !plan.hostsBySplitSide().isEmpty())
                        && plan.steps().stream().anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone);
        return isMeant
                && effectsSoFar(plan, lastBegun)
                        .anyMatch(
                                effects -> effects.stops() || effects.etcd() instanceof Effects.Lifecycle.LeftToKubelet)
                && effectsSoFar(plan, lastBegun)
                        .noneMatch(effects -> effects.starts().isPresent());
    }

    private static boolean isSameCluster(Fingerprint one, Fingerprint other) {
        return Objects.equals(one.facts().get("cluster"), other.facts().get("cluster"));
    }

    private static boolean isClusterFact(Fingerprint.Difference difference) {
        return switch (difference.kind()) {
            case "cluster", "leader", "member", "health", "version", "alarm" -> true;
            default -> false;
        };
    }

    private static boolean isExplained(Fingerprint.Difference difference, Set<String> members, Set<String> hosts) {
        return switch (difference.kind()) {
            case "leader" -> true;
            case "health" ->
                (difference.is().equals("healthy") && difference.was().equals("down"))
                        || members.contains(difference.subject());
            case "version" -> difference.was().isEmpty() || members.contains(difference.subject());
            case "member" -> members.contains(difference.subject());
            case "unit", "run", "data" -> hosts.contains(difference.subject());
            default -> false;
        };
    }

    /// Hex ids of the members that the steps so far remove or add.
    private static Set<String> changedMemberIds(Plan plan, int lastBegun, Fingerprint observed) {
        return explainedFacts(plan, lastBegun)
                .flatMap(fact -> switch (fact) {
                    case Fact.Member(var id) -> Stream.of(id.hex());
                    case Fact.MemberAt(var url) -> memberIdsAt(url, observed).stream();
                    case Fact.Host _, Fact.Exit _, Fact.Promotion _, Fact.Alarms _, Fact.Identity _ ->
                        Stream.<String>empty();
                })
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Stream<Effects> effectsSoFar(Plan plan, int lastBegun) {
        return plan.steps().stream().limit(lastBegun).map(Step::effects);
    }

    private static Stream<Fact> explainedFacts(Plan plan, int lastBegun) {
        return effectsSoFar(plan, lastBegun).flatMap(effects -> effects.explains().stream());
    }

    /// Returns the hex ids of the members at a peer URL.
    private static Set<String> memberIdsAt(Url url, Fingerprint observed) {
        return observed.facts().keySet().stream()
                .filter(key -> key.startsWith("member/"))
                .map(key -> key.substring("member/".length()))
                .filter(id ->
                        observed.member(id).filter(member -> member.isAt(url)).isPresent())
                .collect(Collectors.toSet());
    }

    /// Returns the hosts of the members removed so far. etcd exits there on its own, before a step stops its unit.
    private static Set<String> removedMemberHosts(Plan plan, int lastBegun) {
        var gone = explainedFacts(plan, lastBegun)
                .flatMap(fact -> fact instanceof Fact.Exit(var id) ? Stream.of(id) : Stream.empty())
                .collect(Collectors.toSet());
        return plan.start().seats().stream()
                .filter(seat -> gone.contains(seat.id()))
                .map(seat -> seat.address().value())
                .collect(Collectors.toSet());
    }

    /// Returns the hosts touched so far.
    private static Set<String> touchedHosts(Plan plan, int lastBegun) {
        return explainedFacts(plan, lastBegun)
                .flatMap(fact -> fact instanceof Fact.Host(var host) ? Stream.of(host.value()) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
