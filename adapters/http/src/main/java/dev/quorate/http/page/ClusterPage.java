package dev.quorate.http.page;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One cluster, as the watch has last seen it. A list stands for a part that may be missing.
///
/// - `findings`: a lost quorum first. Only notes show cures of their own, since the verdict has the next step
/// - `warnsOfMember`: whether a member that is down is shown as a warning, although the call about it is critical
/// - `waiting`: the open runs that the verdict does not show
record ClusterPage(
        String name,
        Verdict verdict,
        boolean observed,
        boolean recordUnreadable,
        List<String> remarks,
        List<RunIndex.RunRow> waiting,
        List<FindingRow> findings,
        boolean warnsOfMember,
        List<MemberRow> members,
        ClusterHistoryView history,
        List<SnapshotRow> snapshots,
        String restored,
        List<String> changeLog,
        String olderSnapshots,
        List<CertificateRow> certificates,
        boolean usesTls,
        List<IncidentIndex.IncidentRow> incidents,
        List<RunIndex.RunRow> runs,
        String record) {
    private static final int MAX_FINDINGS = 30;
    private static final int MAX_EVIDENCE = 5;
    private static final int MAX_SNAPSHOTS = 6;

    /// The cluster's part of the audit record. `open` is as in [RunIndex#listOpen].
    record Activity(
            List<RunProgress> open,
            List<RunIndex.RunRow> runs,
            List<IncidentIndex.IncidentRow> incidents,
            boolean unreadable) {}

    /// `key` finds the row again after a refresh, so that it stays open.
    record FindingRow(
            String key,
            Badge badge,
            String code,
            RichText summary,
            List<EvidenceRow> evidence,
            List<RichText> meaning,
            List<NextStep> steps) {
        boolean bare() {
            return evidence.isEmpty() && meaning.isEmpty() && steps.isEmpty();
        }
    }

    /// `text` is a string, or verbatim if it is quoted.
    record EvidenceRow(String at, Object text) {}

    record SnapshotRow(
            String file, String age, String size, String revision, Badge badge, String facts, List<String> remarks) {}

    record CertificateRow(String owner, String what, String name, String until, Badge badge) {}

    static ClusterPage of(ClusterStatus view, Activity activity, People people, HistoryRange range, Instant now) {
        var name = view.inventory().name();
        var catalog = view.seen().map(SnapshotCatalog::of);
        var snapshots = catalog.map(all -> snapshotRows(all, now)).orElse(List.of());
        var older = catalog.map(all -> all.all().size()).orElse(0) - snapshots.size();
        var verdict = Verdict.of(view, activity.open(), people, now);
        var otherRuns = activity.open().stream().skip(1).map(RunProgress::run).toList();
        return new ClusterPage(
                name.value(),
                verdict,
                view.seen().isPresent(),
                activity.unreadable(),
                remarks(view, now),
                activity.runs().stream()
                        .filter(run -> otherRuns.contains(run.id()))
                        .toList(),
                view.findings().stream()
                        .sorted(Comparator.comparing(finding -> !Findings.isLostQuorum(finding)))
                        .limit(MAX_FINDINGS)
                        .map(finding -> toFindingRow(finding.matters() ? finding.withCures(List.of()) : finding, name))
                        .toList(),
                warnsOfMember(view),
                verdict.members(),
                ClusterHistoryView.of(view.past(), range, SiteLink.to(SiteLink.to(name)), now),
                snapshots,
                catalog.flatMap(SnapshotCatalog::lastRestoreTested)
                        .flatMap(Snapshot::proof)
                        .map(testResult -> RichText.formatTimeBetween(testResult.at(), now) + " ago")
                        .orElse(""),
                view
                        .seen()
                        .map(seen -> seen.schedule().changeLog())
                        .filter(log -> log.isOn() || !log.spans().isEmpty())
                        .stream()
                        .flatMap(log -> Stream.concat(log.describeSpans().stream(), Stream.of(log.describeProof(now))))
                        .toList(),
                older > 0 ? RichText.formatCount(older, "older snapshot") : "",
                view.seen().map(CertificateExpiry::listAll).orElse(List.of()).stream()
                        .map(one -> toCertificateRow(one, now))
                        .toList(),
                view.inventory().endpoints().stream()
                        .anyMatch(url -> url.scheme().equals("https")),
                activity.incidents(),
                activity.runs(),
                SiteLink.to(SiteLink.RECORD_PATH).withParam("cluster", name).toString());
    }

    private static boolean warnsOfMember(ClusterStatus view) {
        return view.seen().map(ClusterHealth::of).orElse(null) instanceof ClusterHealth.Clear clear
                && clear.quorum().healthy() < clear.quorum().voters()
                && view.findings().stream().anyMatch(finding -> finding.severity() == Severity.WARNING);
    }

    private static List<String> remarks(ClusterStatus view, Instant now) {
        var cluster = view.quietUntil()
                .filter(now::isBefore)
                .map(until -> "I call nobody about this cluster until " + Utc.day(until) + ".");
        var members = view.quietMembers().entrySet().stream()
                .map(member -> "I call nobody about the member " + member.getKey() + " until "
                        + Utc.day(member.getValue()) + ".");
        return view.speaks()
                ? Stream.concat(cluster.stream(), members).toList()
                : List.of("The watch is off for this cluster, so findings are not posted in its rooms.");
    }

    private static FindingRow toFindingRow(Finding finding, ClusterName cluster) {
        return new FindingRow(
                Sha256.of(finding.code().id() + " " + finding.subject()).substring(0, 8),
                Badge.of(finding.severity()),
                finding.code().id(),
                RichText.of(finding.summary()),
                finding.evidence().stream()
                        .limit(MAX_EVIDENCE)
                        .map(item -> new EvidenceRow(
                                Utc.clock(item.at()),
                                item.quoted() ? new PageTemplates.Verbatim(item.text()) : item.text()))
                        .toList(),
                finding.meaning().isEmpty() ? List.of() : List.of(RichText.of(finding.meaning())),
                NextStep.forFinding(finding, cluster));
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
                        snapshot.provenance()
                                .held()
                                .map(why -> "I keep this snapshot, because after it was taken, " + why + "."),
                        catalog.findFlaw(snapshot).map(flaw -> "Warning: " + flaw.clause() + "."),
                        snapshot.proof()
                                .filter(proof -> isOnDisk && proof.kind() == Proof.Kind.READ)
                                .map(_ -> "Its checksum is correct, but it has had no restore test."),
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
                Amounts.groupThousands(snapshot.revision()),
                testResult.orElse(new Badge(Badge.IDLE, "no restore test")),
                keys + location + (snapshot.isReplayed() ? ", replayed from the change log" : ""),
                remarks);
    }

    private static CertificateRow toCertificateRow(CertificateExpiry one, Instant now) {
        var days = one.daysLeft(now);
        var tone = one.stage(now) == CertificateExpiry.Stage.FRESH ? Badge.GOOD : Badge.WARN;
        var badge = days < 0
                ? new Badge(Badge.BAD, "expired")
                : new Badge(tone, RichText.formatTimeBetween(now, one.notAfter()) + " left");
        var owner = one.where() instanceof Subject.Bot ? "Quorate" : one.where().word();
        var what = switch (one.what()) {
            case CLIENT_PORT -> "server certificate";
            case PEER_PORT -> "peer certificate";
            case AUTHORITY -> "CA certificate";
            case CLIENT, BOT -> "client certificate";
        };
        return new CertificateRow(owner, what, one.name(), Utc.date(one.notAfter()), badge);
    }
}
