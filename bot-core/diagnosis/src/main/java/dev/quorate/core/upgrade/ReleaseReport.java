package dev.quorate.core.upgrade;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.text.Amounts;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is known of one release of etcd: whether it is supported, and which fixes it lacks. `quorate check` and
/// `check upgrade` both take their words from here.
///
/// - `text`: whole sentences
/// - `advice`: a whole sentence; empty if nothing needs to be done
public record ReleaseReport(String text, String advice) {
    /// Every answer that has a report says this once.
    public static final String KNOWLEDGE = "I know etcd's releases and bugs up to " + KnownReleases.DATE
            + ", and its security advisories up to " + KnownReleases.ADVISORIES_DATE
            + ". docs/reference/versions.md lists them with their sources.";

    /// More are only counted.
    private static final int MAX_NAMED_BUGS = 2;

    public boolean isWarning() {
        return !advice.isEmpty();
    }

    /// Returns a report for each release that a member runs, oldest first.
    public static List<ReleaseReport> ofMembers(ClusterState seen) {
        return seen.answered().stream()
                .map(view -> view.status().version())
                .distinct()
                .sorted()
                .map(version -> of(version, seen.at()))
                .toList();
    }

    /// Returns the reports for an answer of `check upgrade`. A release that the upgrade replaces needs no advice.
    public static List<ReleaseReport> ofUpgrade(ClusterState seen, TargetRelease to, UpgradeVerdict verdict) {
        return switch (verdict) {
            case UpgradeVerdict.Refused _ -> List.of();
            case UpgradeVerdict.AlreadyUpgraded _ -> ofMembers(seen);
            case UpgradeVerdict.Ready _, UpgradeVerdict.NotYet _ ->
                Stream.concat(
                                ofMembers(seen).stream().limit(1).map(oldest -> new ReleaseReport(oldest.text, "")),
                                to.findRelease().map(target -> of(target, seen.at())).stream())
                        .toList();
        };
    }

    static ReleaseReport of(Version version, Instant now) {
        var oldest = KnownReleases.LINES.getFirst().newest();
        if (!version.isAtLeast(oldest.major(), oldest.minor(), 0)) {
            return new ReleaseReport(
                    "etcd " + version + " is no longer supported, and I do not track its vulnerabilities.",
                    "Upgrade to a supported version, one minor version at a time.");
        }
        return KnownReleases.findLine(version.major(), version.minor())
                .filter(line -> version.compareTo(line.newest()) <= 0)
                .map(line -> ofKnown(version, line, LocalDate.ofInstant(now, ZoneOffset.UTC)))
                .orElseGet(() -> new ReleaseReport(
                        "etcd " + version + " is newer than the releases that I know, so its bugs are unknown.",
                        "Read etcd's changelog, or update Quorate."));
    }

    private static ReleaseReport ofKnown(Version version, KnownReleases.Line line, LocalDate today) {
        var minor = VersionStep.line(version);
        var sentences = new ArrayList<String>();
        describeVulnerabilities(version).ifPresent(sentences::add);
        sentences.addAll(describeFixedBugs(version, line.newest()));
        var lacksFixes = !sentences.isEmpty();
        if (!lacksFixes) {
            sentences.add("etcd " + version + " has every fix that I know of.");
        }
        var hasEnded =
                line.endOfSupport().filter(end -> today.isAfter(end.day())).isPresent();
        line.endOfSupport()
                .ifPresent(end -> sentences.add("Support for " + minor + (hasEnded ? " ended on " : " ends on ")
                        + end.day() + " (" + end.source() + ")."));
        var text = String.join(" ", sentences);
        if (hasEnded) {
            var next = version.major() + "." + (version.minor() + 1);
            return new ReleaseReport(text, "Upgrade to " + next + "; `check upgrade " + next + "` says how.");
        }
        return new ReleaseReport(text, lacksFixes ? "Install " + line.newest() + " or a later " + minor + "." : "");
    }

    private static Optional<String> describeVulnerabilities(Version version) {
        var byExposure = KnownReleases.ADVISORIES.stream()
                .filter(advisory -> advisory.affects(version))
                .collect(Collectors.groupingBy(
                        SecurityAdvisory::exposure,
                        TreeMap::new,
                        Collectors.mapping(SecurityAdvisory::cve, Collectors.toList())));
        if (byExposure.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(byExposure.entrySet().stream()
                .map(group ->
                        Amounts.list(group.getValue()) + " (" + group.getKey().words() + ")")
                .collect(Collectors.joining("; ", "etcd " + version + " lacks the security fixes for ", ".")));
    }

    private static List<String> describeFixedBugs(Version version, Version newest) {
        var bugs = Arrays.stream(VersionEffect.values())
                .filter(bug -> bug.in(version) && !bug.in(newest))
                .toList();
        if (bugs.size() > MAX_NAMED_BUGS) {
            return List.of("etcd " + version + " has " + bugs.size() + " known bugs that " + newest + " has fixed.");
        }
        return bugs.stream().map(bug -> bug.describeIn(version)).toList();
    }
}
