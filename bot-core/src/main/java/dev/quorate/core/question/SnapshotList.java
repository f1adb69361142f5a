package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `snapshots`: those that the bot has saved, with the names that `restore cluster from` takes.
record SnapshotList() implements Question {
    private static final int MOST = 10;

    @Override
    public Phrase phrase() {
        return Phrase.of("snapshots");
    }

    @Override
    public String summary() {
        return "my snapshots, with their age, proof and places";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var all = seen.snapshots();
        var rows = new ArrayList<Row>();
        rows.add(Row.headline(
                all.isEmpty()
                        ? "I have no snapshot of " + seen.name() + "."
                        : "My newest snapshot of " + seen.name() + " is "
                                + all.getFirst().age(seen.at()) + " old."));
        // Those that retention spares are the ones that somebody looks for.
        var restored = Snapshot.lastRestored(all);
        var shown = Stream.concat(
                        all.stream().limit(MOST),
                        all.stream()
                                .skip(MOST)
                                .filter(one -> one.provenance().held().isPresent() || restored.equals(Optional.of(one)))
                                .limit(MOST))
                .toList();
        for (var snapshot : shown) {
            rows.add(Row.text("`" + snapshot.fileName() + "`: " + snapshot.age(seen.at()) + " old, "
                    + DatabaseSize.of(snapshot.bytes()) + ", revision " + snapshot.revision() + ". "
                    + proof(snapshot, seen) + " " + places(snapshot)));
        }
        if (all.size() > shown.size()) {
            rows.add(Row.text("Older ones not shown: " + (all.size() - shown.size()) + "."));
        }
        rows.add(Row.text("I see another tool's backup only after `restore cluster from` has named it."));
        if (!(seen.health() instanceof ClusterHealth.Clear)) {
            rows.addAll(List.of(
                    Row.text("A restore loses every write since its snapshot. First see whether a milder cure fits:"),
                    Row.command("diagnose")));
            return Report.of(rows).offering(List.of("diagnose"));
        }
        rows.addAll(List.of(Row.text("To take one now:"), Row.command("save snapshot")));
        return Report.of(rows).offering(List.of("save snapshot"));
    }

    private static String proof(Snapshot snapshot, ClusterState seen) {
        return snapshot.proof()
                .map(proof -> switch (proof.kind()) {
                            case RESTORED -> "Restored ";
                            case READ -> "Only read ";
                            case DAMAGED -> "Found damaged ";
                        }
                        + Snapshot.since(proof.at(), seen.at()) + " ago: " + proof.detail() + ".")
                .orElse("Not drilled.");
    }

    private static String places(Snapshot snapshot) {
        return snapshot.copy().map(place -> "On my disk and in " + place + ".").orElse("Only on my disk.")
                + snapshot.provenance()
                        .held()
                        .map(why -> " I keep it, because afterwards " + why + ".")
                        .orElse("");
    }
}
