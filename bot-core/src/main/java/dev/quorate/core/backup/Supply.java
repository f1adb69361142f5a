package dev.quorate.core.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SecondPlace;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds the snapshot that a restore names: among the bot's own, as another tool's file, or in the second place.
record Supply(Backups backups, Clock clock, Consumer<String> meanwhile, Brake brake) {
    private static final int MOST_NAMED = 5;
    private static final SnapshotSupply.Result READY = new SnapshotSupply.Ready(List.of());

    /// One that is here needs no second place, which may be down with the cluster.
    static boolean isHere(Backups backups, String word) {
        return word.equalsIgnoreCase("latest")
                ? backups.secondPlace().isEmpty()
                : backups.named(word)
                        .filter(one -> !one.is(Proof.Kind.DAMAGED) || one.copy().isEmpty())
                        .isPresent();
    }

    SnapshotSupply.Result obtain(String word) {
        if (isHere(backups, word)) {
            return READY;
        }
        try {
            return word.equalsIgnoreCase("latest")
                    ? latest(backups.secondPlace().orElseThrow())
                    : named(word);
        } catch (IOException e) {
            return refusal(
                    "I cannot get the snapshot `" + word + "`: " + Causes.clause(e) + ".",
                    "Repair that and ask again. `snapshots` lists those that I have here.");
        }
    }

    private SnapshotSupply.Result latest(SecondPlace place) throws IOException {
        var copies = List.<Snapshot>of();
        try {
            copies = place.list(brake);
            var fetching = new Fetching(backups, place);
            for (var copy : fetching.ahead(copies)) {
                fetch(fetching, copy);
            }
            return READY;
        } catch (IOException e) {
            if (backups.folder().snapshots().isEmpty()) {
                if (copies.size() < 2 || !place.canOpen()) {
                    throw e;
                }
                // An older copy may be sound, and nothing else would tell its name.
                return refusal(
                        "I cannot get the latest snapshot from " + place.name() + ": " + Causes.clause(e) + ".",
                        newest(copies) + " Repair that and ask again, or name an older one.");
            }
            return new SnapshotSupply.Ready(List.of("WARNING: " + place.name()
                    + " may have a better snapshot than this one. I got none from there: " + Causes.clause(e) + "."));
        }
    }

    private SnapshotSupply.Result named(String name) throws IOException {
        var place = backups.secondPlace();
        var isSpoiled =
                backups.named(name).isPresent() || backups.folder().broken().contains(name);
        if ((!isSpoiled || place.isEmpty())
                && backups.named(name).isEmpty()
                && backups.folder().adopt(name, clock.now())) {
            return READY;
        }
        if (place.isEmpty()) {
            return READY;
        }
        var copies = place.get().list(brake);
        var copy = copies.stream().filter(one -> one.fileName().equals(name)).findFirst();
        if (copy.isPresent()) {
            fetch(new Fetching(backups, place.get()), copy.get());
        } else if (!copies.isEmpty() && backups.named(name).isEmpty()) {
            return refusal(
                    "There is no usable snapshot `" + name + "` in "
                            + backups.folder().path() + " or in " + place.get().name() + ".",
                    newest(copies) + " Ask again with one of these names, or with `latest`.");
        }
        return READY;
    }

    private static String newest(List<Snapshot> copies) {
        return copies.stream()
                .limit(MOST_NAMED)
                .map(one -> one.fileName() + " (revision " + one.revision() + ")")
                .collect(Collectors.joining(", ", "The newest in the second place are ", "."));
    }

    private void fetch(Fetching fetching, Snapshot copy) throws IOException {
        if (fetching.place().canOpen()) {
            meanwhile.accept("I am fetching `" + copy.fileName() + "` (" + Math.ceilDiv(copy.bytes(), 1 << 20)
                    + " MiB) from " + fetching.place().name() + ". The plan follows.");
        }
        fetching.fetch(copy, brake);
    }

    private SnapshotSupply.Result refusal(String why, String instead) {
        return new SnapshotSupply.Failed(
                new Refusal("I did not plan to restore " + backups.cluster() + ".", why, instead));
    }
}
