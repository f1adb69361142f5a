package dev.quorate.core.upgrade;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks whether this cluster will survive an upgrade.
///
/// - `stored`: the member list in each member's database, for the databases that were read
public record UpgradeCheck(ClusterState seen, TargetRelease to, Map<MemberId, StoredMembers> stored, V2Use v2) {
    private static final String REFUSAL_PREFIX = "I cannot say whether the upgrade to etcd ";

    public UpgradeCheck {
        stored = Map.copyOf(stored);
    }

    /// Returns the members whose databases must be read: from 3.6 on, etcd relies on records that 3.5 only wrote.
    public static List<Member> membersToRead(ClusterState seen, TargetRelease to) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear now
                        && findRefusal(now, to).isEmpty()
                ? membersToRead(now, to)
                : List.of();
    }

    static List<Member> membersToRead(ClusterHealth.Clear now, TargetRelease to) {
        return to.major() == 3 && to.minor() == 6
                ? now.members().stream()
                        .filter(member -> needsUpgrade(now, member, to))
                        .toList()
                : List.of();
    }

    public UpgradeVerdict judge() {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Blind(var reasons) ->
                refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        "The endpoints contradict each other, or I cannot read from them: " + String.join(" ", reasons),
                        "`health` shows what I see. Fix that, then ask again.");
            case ClusterHealth.NoQuorum _ ->
                refuse(
                        RefusalCode.withoutSeenQuorum(seen),
                        "No endpoint can read from a quorum.",
                        "`health` says how to get it back. Then ask again.");
            case ClusterHealth.Clear now ->
                findRefusal(now, to)
                        .map(this::addV2Steps)
                        .<UpgradeVerdict>map(UpgradeVerdict.Refused::new)
                        .orElseGet(() -> judge(now));
        };
    }

    /// Moving off the v2 API takes longer than the upgrades on the way, so a team must hear of it first.
    private Refusal addV2Steps(Refusal refusal) {
        var steps = listV2Steps();
        return steps.isEmpty()
                ? refusal
                : refusal.withRemedy(Remedy.byHand(String.join(" ", steps) + " " + refusal.instead()));
    }

    private List<String> listV2Steps() {
        return dropsV2Store(seen, to) ? v2.requiredSteps(seen) : List.of();
    }

    /// Whether this is an upgrade of etcd 3 to a release without the v2 store.
    public static boolean dropsV2Store(ClusterState seen, TargetRelease to) {
        return !new Version(to.major(), to.minor(), 0).has(Capability.V2_STORE)
                && !seen.lacks(Capability.V2_STORE)
                && !seen.lacks(Capability.SNAPSHOTS);
    }

    private UpgradeVerdict judge(ClusterHealth.Clear now) {
        if (!now.versions().isEmpty() && now.versions().stream().allMatch(to::isReachedBy)) {
            return new UpgradeVerdict.AlreadyUpgraded(listVersions(now));
        }
        var flags = new RemovedFlagCheck(seen, now, to);
        var steps = new ArrayList<String>();
        steps.addAll(stepsForDownMembers(now));
        steps.addAll(stepsForAlarms(now));
        steps.addAll(stepsForLearners(now));
        steps.addAll(listV2Steps());
        steps.addAll(flags.requiredSteps());
        var tooOld = findTooOld(now);
        steps.addAll(stepsForOldPatches(now, tooOld));
        steps.addAll(new StoredMembersCheck(now, to, stored).requiredSteps(tooOld));
        if (!steps.isEmpty()) {
            steps.add("Ask `check upgrade " + to + "` again.");
        }
        steps.addAll(warnOfTargetBugs(now));
        var unchecked = Stream.concat(flags.describeUnchecked().stream(), v2.describeUnchecked().stream())
                .toList();
        return steps.isEmpty() ? readyVerdict(now, unchecked) : new UpgradeVerdict.NotYet(steps, unchecked);
    }

    private static Optional<Refusal> findRefusal(ClusterHealth.Clear now, TargetRelease to) {
        var runs = now.versions().stream().min(Version::compareTo);
        if (runs.isEmpty()) {
            return Optional.of(newRefusal(
                    RefusalCode.MEMBER_UNHEALTHY, to, "No member is healthy.", "`health` says why. Then ask again."));
        }
        var from = runs.get();
        if (from.generation() == Generation.V2) {
            return Optional.of(newRefusal(
                    RefusalCode.UNSUPPORTED_VERSION,
                    to,
                    "It runs etcd " + from + ", and an upgrade does not migrate data written through the v2 API.",
                    "Follow etcd's own guide from 2.3 to 3.0, and ask again when every member runs 3.4 or newer."));
        }
        if (to.major() < from.major() || (to.major() == from.major() && to.minor() < from.minor())) {
            return Optional.of(newRefusal(
                    RefusalCode.UNSUPPORTED_VERSION,
                    to,
                    "It runs etcd " + from + ", so that would be a downgrade.",
                    "From 3.6 on, `etcdctl downgrade` can go back by one minor version. I do not check downgrades."));
        }
        if (to.major() == from.major() && to.minor() > from.minor() + 1) {
            return Optional.of(new Refusal(
                    RefusalCode.UNSUPPORTED_VERSION,
                    "etcd cannot go from " + VersionStep.line(from) + " to " + to.minorVersion() + " at once.",
                    "It is upgraded by one minor version at a time, on all members.",
                    describePath(from, to)));
        }
        var known =
                Arrays.stream(DroppedFlags.values()).map(DroppedFlags::since).collect(Collectors.joining(", "));
        return to.hasSameMinor(from) || DroppedFlags.by(to.major(), to.minor()).isPresent()
                ? Optional.empty()
                : Optional.of(newRefusal(
                        RefusalCode.UNSUPPORTED_VERSION,
                        to,
                        "I know the changes in etcd " + known + ", but not those in " + to.minorVersion() + ". "
                                + ReleaseReport.KNOWLEDGE,
                        "Read etcd's upgrade guide for " + to.minorVersion() + " first."));
    }

    private static String describePath(Version from, TargetRelease to) {
        var way = new ArrayList<String>();
        for (var minor = from.minor() + 1; minor <= to.minor(); minor++) {
            way.add("`check upgrade " + from.major() + "." + minor + "`");
        }
        return "Ask " + way.getFirst() + " and upgrade; when every member runs it, "
                + String.join(", then ", way.subList(1, way.size())) + ".";
    }

    private UpgradeVerdict refuse(RefusalCode code, String why, String instead) {
        return new UpgradeVerdict.Refused(newRefusal(code, to, why, instead));
    }

    private static Refusal newRefusal(RefusalCode code, TargetRelease to, String why, String instead) {
        return new Refusal(code, REFUSAL_PREFIX + to + " will work.", why, instead);
    }

    /// An upgrade stops one member at a time, so no other may be down.
    private static List<String> stepsForDownMembers(ClusterHealth.Clear now) {
        return now.members().stream()
                .filter(member -> !now.healthy(member))
                .map(member ->
                        "Bring back " + member.where() + ", which is down; `health` says why. An upgrade stops each"
                                + " member for a moment, so all others must be up.")
                .toList();
    }

    private static List<String> stepsForAlarms(ClusterHealth.Clear now) {
        return now.alarms().stream()
                .map(Alarm::kind)
                .distinct()
                .map(kind -> switch (kind) {
                    case NOSPACE -> "Free space in the database, which is full (alarm NOSPACE): `health` says how.";
                    case CORRUPT -> "Find out whose data is right (alarm CORRUPT): `health` says how.";
                    case UNKNOWN -> "Investigate an alarm that I do not recognize: `etcdctl alarm list` shows it.";
                })
                .toList();
    }

    private static List<String> stepsForLearners(ClusterHealth.Clear now) {
        return now.learners().stream()
                .map(member -> "Promote or remove the learner " + member.where() + ": "
                        + BotCommand.promote(member.address()) + " or " + BotCommand.remove(member.id()) + ".")
                .toList();
    }

    /// Returns the members that run a release from which this upgrade fails.
    private List<Member> findTooOld(ClusterHealth.Clear now) {
        return now.members().stream()
                .filter(member -> needsUpgrade(now, member, to))
                .filter(member -> !upgradeBugsOf(versionOf(now, member)).isEmpty())
                .toList();
    }

    private List<String> stepsForOldPatches(ClusterHealth.Clear now, List<Member> tooOld) {
        if (tooOld.isEmpty()) {
            return List.of();
        }
        var oldest = tooOld.stream()
                .map(member -> versionOf(now, member))
                .min(Version::compareTo)
                .orElseThrow();
        var rows = upgradeBugsOf(oldest);
        var whole = tooOld.size() == now.members().size()
                && now.versions().stream().distinct().count() == 1;
        return List.of("Install the newest " + VersionStep.line(oldest) + describeMinimum(rows, oldest) + " on "
                + (whole
                        ? "every member (now " + oldest + ")"
                        : tooOld.stream()
                                .map(member -> member.where() + " (now " + versionOf(now, member) + ")")
                                .collect(Collectors.joining(", ")))
                + ", one after the other and the leader last; continue with the next member when `health` shows that"
                + " all members are up. "
                + to.minorVersion() + " may fail to start on the data of " + oldest + " ("
                + rows.stream().map(VersionEffect::source).collect(Collectors.joining(", ")) + ").");
    }

    private static String describeMinimum(List<VersionEffect> rows, Version oldest) {
        return rows.stream()
                .flatMap(row -> row.next(oldest).stream())
                .max(Version::compareTo)
                .map(version -> ", " + version + " or later,")
                .orElse("");
    }

    /// Returns the bugs that a newer patch cures. Writes through the v2 API are left to [RemovedFlagCheck].
    private List<VersionEffect> upgradeBugsOf(Version version) {
        return to.hasSameMinor(version) ? List.of() : VersionEffect.ofLeaving(version);
    }

    /// Warns if the target release has known faults of its own.
    private List<String> warnOfTargetBugs(ClusterHealth.Clear now) {
        var oldest = Collections.min(now.versions());
        return to.exactly().stream()
                .flatMap(wanted -> VersionEffect.ofInstalling(oldest, wanted).stream()
                        .map(row -> "For the upgrade, use " + row.next(wanted).orElseThrow() + " or later instead of "
                                + wanted + ", which " + row.effect() + " (" + row.source() + ")."))
                .toList();
    }

    private UpgradeVerdict readyVerdict(ClusterHealth.Clear now, List<String> unchecked) {
        return new UpgradeVerdict.Ready(
                Amounts.count(now.members().size(), "member runs ", "members run ") + listVersions(now)
                        + ", all healthy, no alarm, no learner"
                        + (stored.isEmpty() ? "" : ", and their databases list the same members"),
                listNextSteps(now),
                unchecked);
    }

    private List<String> listNextSteps(ClusterHealth.Clear now) {
        var next = new ArrayList<String>();
        if (now.versions().stream().noneMatch(to::hasSameMinor)) {
            next.add("Save a snapshot first: there is no simple downgrade once all members run " + to.minorVersion()
                    + ".");
        }
        if (!membersToRead(now, to).isEmpty()) {
            next.add("If a member ever ran with `--enable-v2`, upgrade with " + BotCommand.RESTART_MEMBERS
                    + ", which checks each write-ahead log first. If you upgrade by hand, first run `etcdutl"
                    + " check v2store` of 3.5.32 or a later 3.5. Older releases miss the entries that make 3.6"
                    + " panic.");
        }
        next.add("Install " + to.findRelease().map(Version::toString).orElse("the newest " + to.minorVersion())
                + " on one member at a time, the leader last; continue with the next member when `health`"
                + " shows that all members are up.");
        if (now.quorum().failureTolerance() == 0) {
            next.add("Clients must wait while a member restarts, because a cluster of "
                    + Amounts.count(now.quorum().voters(), "member") + " has no quorum without it.");
        }
        return next;
    }

    private static String listVersions(ClusterHealth.Clear now) {
        return now.versions().stream()
                .distinct()
                .sorted()
                .map(Version::toString)
                .collect(Collectors.joining(" and "));
    }

    static boolean needsUpgrade(ClusterHealth.Clear now, Member member, TargetRelease to) {
        return now.healthy(member) && !to.hasSameMinor(versionOf(now, member));
    }

    static Version versionOf(ClusterHealth.Clear now, Member member) {
        return now.health().get(member.id()) instanceof ClusterHealth.Healthy(_, var version, _)
                ? version
                : new Version(0, 0, 0);
    }
}
