package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The part of an override that lets a new member replay a log that may outgrow its quota: no quota, and a
/// defragmentation at each start. A learner refuses the Defragment call, and the restart of a voter could cost the
/// quorum.
///
/// The data stays equal. A member over its quota still applies the write, and only the alarm makes members refuse one.
/// The alarm and its end are entries of the log, which every member applies at the same point.
///
/// - `version`: the etcd that will start there
/// - `quota`: the one that its own settings give it
public record QuotaOverride(EtcdHost place, Version version, RaftLogReplay replay, long quota) {
    private static final String DEFRAG_VARIABLE = "ETCD_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES";
    private static final String OLD_DEFRAG_VARIABLE = "ETCD_EXPERIMENTAL_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES";

    /// Returns nothing where the replay cannot come near the quota. `running` is what the members run.
    public static Optional<QuotaOverride> ifNeeded(
            ClusterState seen, EtcdHost place, Version running, RaftLogReplay replay) {
        var quota = MemberQuota.forHost(place.address(), seen, Set.of()).bytes();
        var version = place.facts().etcdVersion().orElse(running);
        return Optional.of(new QuotaOverride(place, version, replay, quota)).filter(_ -> replay.canExceedQuota(quota));
    }

    /// etcd 3.6 knows both names of the threshold, and exits if it gets both.
    SortedMap<String, String> settings() {
        var settings = new TreeMap<>(Map.of(MemberQuota.QUOTA_VARIABLE, "-1"));
        if (defragmentsItself()) {
            var isOld = !version.isAtLeast(3, 6, 0)
                    || (!version.isAtLeast(3, 7, 0)
                            && place.unit().setting(OLD_DEFRAG_VARIABLE).isPresent());
            settings.put(isOld ? OLD_DEFRAG_VARIABLE : DEFRAG_VARIABLE, "1");
        }
        return settings;
    }

    /// Returns the drop-in's line for etcd 3.4. etcdctl runs as the owner of the file, which it replaces. It is
    /// skipped while an etcd has the file locked, as after a restart of kubelet alone.
    String dropInLines() {
        return defragmentsItself()
                ? ""
                : "ExecStartPre=-/bin/sh -c 'db=$$1/member/snap/db; test -f $$db && flock -n $$db true || exit 0;"
                        + " exec setpriv --reuid=$$(stat -c %%u $$db) --regid=$$(stat -c %%g $$db) --keep-groups"
                        + " env -i ETCDCTL_API=3 " + findEtcdctl().orElseThrow() + " defrag --data-dir $$1' sh "
                        + place.dataDirectory() + "\n";
    }

    Optional<Refusal> findRefusal(RefusalFactory refusals) {
        var at = place.address();
        var why = "The new member on " + at + " may replay the whole Raft log, outgrow its quota of "
                + Amounts.bytes(quota) + " and raise NOSPACE. ";
        var raise = HostSettings.of(place.host())
                        .set(AdvisedSetting.QUOTA_BACKEND_BYTES, 2 * replay.peakBytes())
                        .withPrefix("raise quota-backend-bytes: ")
                        .toSentence(at)
                + " Then ask again.";
        var needed = DiskSpace.forMember(replay.databaseBytes() + Math.max(0, replay.logBytes() - DiskSpace.LOG_BYTES));
        var free = place.facts().freeBytes();
        return refusals.refuseIf(
                        !version.hasLearners(),
                        RefusalCode.UNSUPPORTED_VERSION,
                        why + "etcd " + version
                                + " has no learners, so I cannot defragment the member before it starts voting.",
                        raise)
                .or(() -> refusals.refuseIf(
                        !defragmentsItself() && !place.dataDirectory().matches("[\\w./@+-]+"),
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        why + "I cannot defragment it, because the path " + place.dataDirectory()
                                + " contains special characters.",
                        raise))
                .or(() -> refusals.refuseIf(
                        !defragmentsItself() && findEtcdctl().isEmpty(),
                        RefusalCode.HOST_NOT_READY,
                        why + "I need etcdctl on that host to defragment it.",
                        Remedy.beforeAskingAgain(
                                "Put the etcdctl of etcd " + version + " into /usr/local/bin on " + at + ".")))
                .or(() -> new WrapperScriptGuards(refusals, place)
                        .refuseIfScriptSets(settings().keySet()))
                .or(() -> refusals.refuseIf(
                        free < needed,
                        RefusalCode.HOST_NOT_READY,
                        "The disk of " + at + " has " + Amounts.bytes(free) + " free. The new member needs "
                                + Amounts.bytes(needed) + ", because it may replay the whole Raft log.",
                        Remedy.beforeAskingAgain("Free space there.")));
    }

    public String remark() {
        return "While " + place.address() + " catches up, its database could grow past the quota of "
                + Amounts.bytes(quota)
                + " and raise the NOSPACE alarm, which blocks all writes. So it joins with its quota turned off."
                + " When it has caught up, I restart it twice: once to defragment it, and once to turn the quota back"
                + " on.";
    }

    private boolean defragmentsItself() {
        return version.isAtLeast(3, 5, 0);
    }

    private Optional<String> findEtcdctl() {
        var facts = place.facts();
        return facts.tools().stream()
                .filter(tool -> tool.endsWith("/etcdctl"))
                .filter(tool ->
                        !facts.toolVersions().getOrDefault(tool, version).isAtLeast(3, 6, 0))
                .findFirst();
    }
}
