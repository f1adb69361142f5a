package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `snapshots`: those that the bot has saved, with the names that `restore cluster from` takes.
record SnapshotList() implements Question {
    private static final int MOST = 10;

    @Override
    public Phrase phrase() {
        return Phrase.of("snapshots");
    }

    @Override
    public String summary() {
        return "the snapshots that I have saved: name, age, size, revision";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen) {
        var all = seen.snapshots();
        var rows = new ArrayList<Row>();
        rows.add(Row.headline(
                all.isEmpty()
                        ? "I have no snapshot of " + seen.name() + "."
                        : "My newest snapshot of " + seen.name() + " is " + age(all.getFirst(), seen) + " old."));
        for (var snapshot : all.stream().limit(MOST).toList()) {
            rows.add(Row.text("`" + snapshot.fileName() + "`: " + age(snapshot, seen) + " old, "
                    + DatabaseSize.of(snapshot.bytes()) + ", revision " + snapshot.revision()));
        }
        if (all.size() > MOST) {
            rows.add(Row.text("Older ones not shown: " + (all.size() - MOST) + "."));
        }
        rows.add(Row.text("I do not see backups that other tools make."));
        if (!(seen.health() instanceof ClusterHealth.Clear)) {
            rows.addAll(List.of(
                    Row.text("A restore loses every write since its snapshot. First see whether a milder cure fits:"),
                    Row.command("diagnose")));
            return Report.of(rows).offering(List.of("diagnose"));
        }
        rows.addAll(List.of(Row.text("To take one now:"), Row.command("save snapshot")));
        return Report.of(rows).offering(List.of("save snapshot"));
    }

    private static String age(Snapshot snapshot, ClusterState seen) {
        var age = Duration.between(snapshot.at(), seen.at());
        if (age.toHours() < 2) {
            return Math.max(0, age.toMinutes()) + " min";
        }
        return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
    }
}
