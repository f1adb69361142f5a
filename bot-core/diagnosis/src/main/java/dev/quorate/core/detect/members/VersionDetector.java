package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the table of versions says of the versions that run, and members that run different ones.
public final class VersionDetector implements Detector {
    static final Code KNOWN_BUG = new Code("version-has-known-bug", Layer.CLUSTER, Severity.NOTE);
    static final Code MIXED_VERSIONS = new Code("versions-mixed", Layer.CLUSTER, Severity.NOTE);

    private static final LogPattern MEMBERSHIP_PANIC_LINE = LogPattern.from(
                    "etcd v3.4.23 etcdserver/api/membership/cluster.go", "(?i)remove", "(?i)ConfChange", "(?i)promot")
            .reading("stacktrace")
            .atLeast(ParsedLine.Level.PANIC);

    @Override
    public List<Finding> in(ClusterState seen) {
        var running = new TreeMap<Version, List<Address>>();
        seen.answered()
                .forEach(view -> running.computeIfAbsent(view.status().version(), _ -> new ArrayList<>())
                        .add(seen.nameOf(view)));
        var found = new ArrayList<Finding>();
        for (var effect : VersionEffect.values()) {
            if (effect.moment() == VersionEffect.Moment.ANY_TIME) {
                running.keySet().stream()
                        .filter(effect::in)
                        .findFirst()
                        .ifPresent(version -> found.add(knownBugFinding(effect, version, seen)));
            }
        }
        if (running.size() > 1) {
            found.add(mixedVersionsFinding(running));
        }
        return found;
    }

    private static Finding knownBugFinding(VersionEffect effect, Version version, ClusterState seen) {
        var remedy = effect.remedy().replace("`", "");
        var finding = KNOWN_BUG
                .inCluster(effect.describeIn(version))
                .curedBy(new Cure.ByHand(remedy.substring(0, 1).toUpperCase(Locale.ROOT) + remedy.substring(1) + "."));
        return explainsSymptoms(effect, seen)
                ? finding.as(Severity.WARNING).meaning("This bug may be the cause of the current problem.")
                : finding;
    }

    private static boolean explainsSymptoms(VersionEffect effect, ClusterState seen) {
        if (effect == VersionEffect.CRASH_PARTS_DATA) {
            return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                    && (clear.isCorrupt() || DataComparison.of(seen, clear) instanceof DataComparison.Different);
        }
        return effect == VersionEffect.RESTART_PANICS
                && ObservedMember.all(seen).stream()
                        .anyMatch(member -> !member.isAnswering()
                                && !member.searchLog(MEMBERSHIP_PANIC_LINE).isEmpty());
    }

    private static Finding mixedVersionsFinding(SortedMap<Version, List<Address>> running) {
        var oldest = running.firstKey();
        var where = running.entrySet().stream()
                .map(entry -> entry.getKey() + " on " + Amounts.list(entry.getValue()))
                .collect(Collectors.joining("; "));
        var meaning =
                "The cluster works as " + oldest.major() + "." + oldest.minor() + " until the last member is upgraded.";
        return MIXED_VERSIONS
                .inCluster("The members run different versions: " + where + ".")
                .meaning(oldest.sameMinor(running.lastKey()) ? "" : meaning)
                .curedBy(new Cure.ByHand("Bring all members to one version, one member at a time."));
    }
}
