package dev.quorate.http.page;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// One cluster, as the watch has last seen it. A list stands for a part that may be missing.
///
/// - `seen`: when that was; empty before the first observation
/// - `next`: the one thing to do. Of the findings, only notes show cures of their own
/// - `stale`: whether that is too long ago to act on
record ClusterPage(
        String name,
        Badge badge,
        String headline,
        String seen,
        boolean stale,
        List<String> remarks,
        List<RunIndex.RunRow> open,
        List<Advice> next,
        List<FindingRow> findings,
        List<MemberRow> members,
        ClusterHistoryView history,
        List<SnapshotRow> snapshots,
        String restored,
        String olderSnapshots,
        List<CertificateRow> certificates,
        boolean usesTls,
        List<RunIndex.RunRow> runs,
        String record) {
    private static final int MAX_FINDINGS = 30;
    private static final int MAX_EVIDENCE = 5;
    private static final int MAX_SNAPSHOTS = 6;
    private static final int EXPIRY_WARNING_DAYS = 30;
    private static final Duration STALE_AFTER = Duration.ofMinutes(1);

    record FindingRow(
            Badge badge,
            String code,
            RichText summary,
            List<EvidenceRow> evidence,
            List<RichText> meaning,
            List<Advice> cures) {}

    record EvidenceRow(String at, String text) {}

    /// Shell commands are shown only in the chat: they can hold a unit's settings, and masking would change them.
    record Advice(RichText words, String command, boolean hasShellLines) {}

    record SnapshotRow(
            String file, String age, String size, String revision, Badge badge, String facts, List<String> remarks) {}

    record CertificateRow(String where, String what, String name, String until, Badge badge) {}

    static ClusterPage of(ClusterStatus view, List<RunIndex.RunRow> runs, Instant now) {
        var name = view.inventory().name();
        var catalog = view.seen().map(ClusterState::catalog);
        var snapshots = catalog.map(all -> snapshotRows(all, now)).orElse(List.of());
        var older = catalog.map(all -> all.all().size()).orElse(0) - snapshots.size();
        return new ClusterPage(
                name.value(),
                Badge.of(view.state()),
                view.headline(),
                view.seen()
                        .map(seen -> Utc.clock(seen.at()) + ", " + RichText.formatTimeBetween(seen.at(), now) + " ago")
                        .orElse(""),
                view.seen()
                        .filter(seen -> seen.at().plus(STALE_AFTER).isBefore(now))
                        .isPresent(),
                remarks(view, now),
                runs.stream().filter(run -> !run.state().isOver()).toList(),
                view.advice().first().map(finding -> adviceFor(finding, name)).orElse(List.of()),
                view.findings().stream()
                        .limit(MAX_FINDINGS)
                        .map(finding -> toFindingRow(finding.matters() ? finding.withCures(List.of()) : finding, name))
                        .toList(),
                view.seen().map(MemberRow::of).orElse(List.of()),
                ClusterHistoryView.of(view.past(), now),
                snapshots,
                catalog.flatMap(SnapshotCatalog::lastRestoreTested)
                        .flatMap(Snapshot::proof)
                        .map(testResult -> RichText.formatTimeBetween(testResult.at(), now) + " ago")
                        .orElse(""),
                older > 0 ? RichText.formatCount(older, "older snapshot") : "",
                view.seen().map(CertificateExpiry::listAll).orElse(List.of()).stream()
                        .map(one -> toCertificateRow(one, now))
                        .toList(),
                view.inventory().endpoints().stream()
                        .anyMatch(url -> url.scheme().equals("https")),
                runs,
                SiteLink.to(SiteLink.RECORD_PATH).withParam("cluster", name).toString());
    }

    private static List<String> remarks(ClusterStatus view, Instant now) {
        return view.speaks()
                ? view.quietUntil().filter(now::isBefore).map(until -> "Quiet until " + Utc.day(until) + ".").stream()
                        .toList()
                : List.of("Its findings are not posted in its rooms.");
    }

    private static FindingRow toFindingRow(Finding finding, ClusterName cluster) {
        return new FindingRow(
                Badge.of(finding.severity()),
                finding.code().id(),
                RichText.of(finding.summary()),
                finding.evidence().stream()
                        .limit(MAX_EVIDENCE)
                        .map(item -> new EvidenceRow(Utc.clock(item.at()), item.text()))
                        .toList(),
                finding.meaning().isEmpty() ? List.of() : List.of(RichText.of(finding.meaning())),
                adviceFor(finding, cluster));
    }

    private static List<Advice> adviceFor(Finding finding, ClusterName cluster) {
        return finding.plainCures().stream()
                .map(cure -> toAdvice(cure, cluster))
                .toList();
    }

    /// A command names its cluster, because the room in which it is pasted may have several.
    private static Advice toAdvice(Cure cure, ClusterName cluster) {
        var richText = RichText.of(cure.words().replaceFirst(":$", "."));
        return switch (cure) {
            case Cure.Command command -> new Advice(richText, addClusterName(cluster, command.command()), false);
            case Cure.ByHand _, Cure.Choice _ ->
                new Advice(richText, "", !cure.lines().isEmpty());
        };
    }

    private static String addClusterName(ClusterName cluster, String command) {
        var parts = command.split("(?= because )", 2);
        return parts[0].endsWith(" on " + cluster)
                ? command
                : parts[0] + " on " + cluster + (parts.length == 2 ? parts[1] : "");
    }

    /// The newest, and the older ones that somebody would restore.
    private static List<SnapshotRow> snapshotRows(SnapshotCatalog catalog, Instant now) {
        var latest = catalog.latest();
        var wanted = catalog.all().stream()
                .skip(MAX_SNAPSHOTS)
                .filter(one -> one.provenance().held().isPresent() || latest.equals(Optional.of(one)))
                .limit(MAX_SNAPSHOTS);
        return Stream.concat(catalog.all().stream().limit(MAX_SNAPSHOTS), wanted)
                .map(one -> toSnapshotRow(one, catalog, now))
                .toList();
    }

    private static SnapshotRow toSnapshotRow(Snapshot snapshot, SnapshotCatalog catalog, Instant now) {
        var keys = snapshot.keyCount()
                .map(count -> ", " + RichText.formatCount(count.keys(), "key"))
                .orElse("");
        var isOnDisk = catalog.isOnDisk(snapshot);
        var location = snapshot.copy()
                .map(_ -> isOnDisk ? ", has an off-site copy" : ", only off-site")
                .orElse("");
        var remarks = Stream.of(
                        snapshot.provenance().held().map(why -> "I keep it, because afterwards " + why + "."),
                        catalog.findFlaw(snapshot).map(flaw -> "Take care: " + flaw.clause() + "."),
                        snapshot.login().describe())
                .flatMap(Optional::stream)
                .toList();
        // A good test result that is stored beside an off-site copy is not trusted.
        var testResult = snapshot.proof()
                .map(Proof::kind)
                .filter(kind -> isOnDisk || kind == Proof.Kind.DAMAGED)
                .map(Badge::of);
        return new SnapshotRow(
                snapshot.fileName(),
                snapshot.isDatedAfter(now)
                        ? "Dated in the future"
                        : RichText.formatTimeBetween(snapshot.at(), now) + " old",
                Amounts.bytes(snapshot.bytes()),
                String.format(Locale.ROOT, "%,d", snapshot.revision()),
                testResult.orElse(new Badge(Badge.IDLE, "not tested")),
                keys + location,
                remarks);
    }

    private static CertificateRow toCertificateRow(CertificateExpiry one, Instant now) {
        var days = one.daysLeft(now);
        var tone = days < EXPIRY_WARNING_DAYS ? Badge.WARN : Badge.GOOD;
        var badge = days < 0
                ? new Badge(Badge.BAD, "expired")
                : new Badge(tone, RichText.formatTimeBetween(now, one.notAfter()));
        var until = LocalDate.ofInstant(one.notAfter(), ZoneOffset.UTC).toString();
        return new CertificateRow(one.where().word(), one.what().words(), one.name(), until, badge);
    }
}
