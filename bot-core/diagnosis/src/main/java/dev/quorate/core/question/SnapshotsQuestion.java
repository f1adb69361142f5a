package dev.quorate.core.question;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.survey.MissingDataRestores;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// `snapshots`: those that the bot has saved, with the names that `restore cluster from` takes.
record SnapshotsQuestion() implements Question {
    private static final int MAX_LISTED = 10;

    @Override
    public Phrase phrase() {
        return Phrase.of("snapshots");
    }

    @Override
    public String summary() {
        return "my snapshots, their age and location";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.DATABASES, Detail.KEY_HISTORY);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        return seen.lacks(Capability.SNAPSHOTS) ? listV2Backups(seen) : listCatalog(seen);
    }

    private static Report listV2Backups(ClusterState seen) {
        var backups = new V2Backups(seen).listOwn();
        var rows = new ArrayList<Row>();
        rows.add(Row.headline(
                backups.isEmpty()
                        ? "I see no backup of " + seen.name() + " on its hosts."
                        : "My newest backup of " + seen.name() + " is "
                                + Snapshot.since(backups.getFirst().at(), seen.at()) + " old."));
        backups.stream()
                .limit(MAX_LISTED)
                .forEach(one -> rows.add(Row.text(one.words() + ", from " + Utc.day(one.at()))));
        rows.add(Row.text("etcd 2 has no snapshots, so I run `etcdctl backup` on a member's host. Such a backup is lost"
                + " with that disk, unless you copy it to another machine."));
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? Reports.endWithCommand(rows, "To take one now:", "save snapshot")
                : Reports.endWithCommand(rows, "To see what brings the cluster back:", "diagnose");
    }

    private static Report listCatalog(ClusterState seen) {
        var catalog = SnapshotCatalog.of(seen);
        var all = catalog.all();
        var newest = all.stream().filter(one -> !one.isReplayed()).findFirst();
        var rows = new ArrayList<Row>();
        rows.add(Row.headline(
                newest.map(one -> "My newest snapshot of " + seen.name() + " is " + one.describeAge(seen.at()) + ".")
                        .orElse("I have no snapshot of " + seen.name() + ".")));
        new V2Backups(seen)
                .adviseBackup()
                .ifPresent(how ->
                        rows.add(Row.text("Clients have written v2 keys, and no snapshot contains those. " + how)));
        var log = seen.schedule().changeLog();
        if (log.isOn() || !log.spans().isEmpty()) {
            rows.add(Row.text(String.join(" ", log.describeSpans()) + " " + log.describeProof(seen.at())));
        }
        var choice = Survey.chooseRestore(seen);
        choice.flatMap(one -> explainLatest(one, catalog)).map(Row::text).ifPresent(rows::add);
        // Those that retention spares are the ones that somebody looks for.
        var wanted = Stream.of(catalog.latest(), choice.map(one -> one.best().snapshot()), catalog.lastRestoreTested())
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(HashSet::new));
        all.stream().limit(MAX_LISTED).forEach(wanted::add);
        all.stream()
                .skip(MAX_LISTED)
                .filter(catalog::guardsAgainstLoss)
                .limit(MAX_LISTED)
                .forEach(wanted::add);
        wanted.addAll(oldestOfEachDay(all.stream().skip(MAX_LISTED).toList()));
        var shown = all.stream().filter(wanted::contains).toList();
        rows.addAll(listSnapshots(
                shown.stream().map(one -> new SnapshotLine(one, catalog, seen)).toList()));
        seen.schedule()
                .offSite()
                .ifPresent(listed -> rows.add(Row.text("I last checked the off-site copies in " + listed.place() + " "
                        + Snapshot.since(listed.at(), seen.at()) + " ago.")));
        if (all.size() > shown.size()) {
            rows.add(Row.text("Older ones not shown: " + (all.size() - shown.size()) + "."));
        }
        if (all.isEmpty() || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            rows.add(Row.text(
                    "Backups from other tools appear here only after you have named them in `restore cluster from`."));
        }
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return Reports.endWithCommand(
                    rows,
                    "A restore loses every write since its " + (log.spans().isEmpty() ? "snapshot" : "moment")
                            + ". First check whether a less drastic repair is possible:",
                    "diagnose");
        }
        var missing = new MissingDataRestores(Survey.of(seen));
        var rescue = missing.findBeforeBreak()
                .map(best -> "preview " + best.command().typed());
        if (rescue.isPresent()) {
            return Reports.endWithCommand(
                    rows, "If the loss was not intended, see what a restore would do:", rescue.get());
        }
        if (seen.lineage().continuity().openBreak().isPresent()) {
            return Reports.endWithCommand(
                    rows, "The cluster may lack data that it had. To see what brings it back:", "diagnose");
        }
        var withKeys = KeyLoss.in(seen)
                .map(KeyLoss::restoreKeys)
                .orElseGet(() -> missing.findBeforeDeletion().map(RestoreReach::restoreKeys));
        if (withKeys.isPresent()) {
            return Reports.endWithCommand(
                    rows,
                    "If the deletion was not intended, see which keys would come back:",
                    "preview " + withKeys.get().typed());
        }
        return Reports.endWithCommand(rows, "To take one now:", "save snapshot");
    }

    /// Scheduled snapshots mostly have the same notes, which are told once.
    private static List<Row> listSnapshots(List<SnapshotLine> lines) {
        var rows = new ArrayList<Row>();
        var isAnyShortened = false;
        for (var at = 0; at < lines.size(); at++) {
            var line = lines.get(at);
            var isShortened = at > 0 && line.isLike(lines.get(at - 1));
            rows.add(Row.text(isShortened ? line.figures() : line.text()));
            isAnyShortened |= isShortened;
        }
        if (isAnyShortened) {
            rows.add(Row.text("One without a note has passed a restore test, and is stored like the one above it."));
        }
        return rows;
    }

    private static Optional<String> explainLatest(RestoreChoice choice, SnapshotCatalog catalog) {
        var best = choice.best();
        var meaning = "`latest` means `" + best.snapshot().fileName() + "`"
                + (best.usesLog() ? " with the logged changes up to revision " + best.revision() + "." : ".");
        if (choice.afterLoss().isPresent()) {
            return Optional.of(
                    choice.describeLoss() + " " + (choice.isInDoubt() ? "`latest` asks which one you want." : meaning));
        }
        var isObvious = !best.usesLog() && catalog.newerThan(best.snapshot()).isEmpty();
        return isObvious || catalog.latest().isEmpty() ? Optional.empty() : Optional.of(meaning);
    }

    /// Shows how far back the snapshots reach. Of many days, evenly spread ones are taken.
    private static List<Snapshot> oldestOfEachDay(List<Snapshot> newestFirst) {
        var byDay = new LinkedHashMap<Instant, Snapshot>();
        newestFirst.reversed().forEach(one -> byDay.putIfAbsent(one.at().truncatedTo(ChronoUnit.DAYS), one));
        var days = List.copyOf(byDay.values());
        return IntStream.range(0, days.size())
                .filter(at -> at % Math.ceilDiv(days.size(), MAX_LISTED) == 0)
                .mapToObj(days::get)
                .toList();
    }
}
