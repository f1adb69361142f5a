package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The snapshot that `restore cluster` names, and what follows from it for the plan. It changes no other request.
record RequestedSnapshot(ParsedCommand.PlanRequest asked, SnapshotProvider.Ready supplied) {
    private static final String SLOT = "SNAPSHOT";

    static boolean isNamedIn(ParsedCommand.PlanRequest request) {
        return request.slots().containsKey(SLOT);
    }

    /// Fetches or replays the snapshot, which may take long. The preview of an unknown person fetches nothing.
    static SnapshotProvider.Result obtain(SnapshotProvider snapshots, Requester requester) throws InterruptedException {
        return requester.command().slots().get(SLOT) instanceof Ask.ForName(var word)
                        && requester.person().isPresent()
                ? snapshots.obtain(requester.cluster().inventory().name(), word, requester::tellProgress)
                : new SnapshotProvider.Ready(List.of());
    }

    /// Replaces a moment with the name of its replayed snapshot, so that the plan and the record name one exact
    /// file.
    Map<String, Ask.Argument> exactSlots() {
        var slots = new HashMap<>(asked.slots());
        supplied.fileName().ifPresent(name -> slots.put(SLOT, new Ask.ForName(name)));
        return slots;
    }

    /// Asks which snapshot is meant, if the observation shows a loss that was unknown when `latest` was chosen.
    Optional<Refusal> askAboutLatest(ClusterState seen) {
        if (asked.slots().get(SLOT) instanceof Ask.ForName(var word) && word.equalsIgnoreCase("latest")) {
            return LatestRestoreGuard.findRefusal(
                    seen, Survey.chooseRestore(seen), supplied.fileName().flatMap(seen.catalog()::findByName));
        }
        return Optional.empty();
    }
}
