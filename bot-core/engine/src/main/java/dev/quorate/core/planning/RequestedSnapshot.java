package dev.quorate.core.planning;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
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
                : new SnapshotProvider.Ready(List.of(), Optional.empty());
    }

    /// Replaces a moment with the name of its replayed snapshot, so that the plan and the record name one exact
    /// file.
    Map<String, Ask.Argument> exactSlots() {
        var slots = new HashMap<>(asked.slots());
        supplied.fileName().ifPresent(name -> slots.put(SLOT, new Ask.ForName(name)));
        return slots;
    }

    /// Puts a changed copy in the place of a snapshot that would turn the login off, or bring back an earlier Patroni
    /// leader. The plan and the commands for a person then both name that copy.
    ClusterState protectClients(ClusterState seen, EtcdReader etcd) throws IOException {
        var file = exactSlots().get(SLOT) instanceof Ask.ForName(var word)
                ? Survey.findFile(seen, word).filter(SnapshotCatalog.of(seen)::isOnDisk)
                : Optional.<Snapshot>empty();
        var known = seen.lineage().clients();
        var clients = known.withLogin(known.mustLogIn() || SnapshotLogin.isRequiredNow(seen.snapshots()));
        if (file.isEmpty() || !(clients.mustLogIn() || clients.hasPatroni())) {
            return seen;
        }
        var copy = etcd.prepareRestore(file.get(), clients);
        return seen.withSnapshots(seen.snapshots().stream()
                .map(one -> one.isSourceOf(copy.path()) ? one.copiedTo(copy.path(), copy.sha256()) : one)
                .toList());
    }

    static Refusal refuseUnprotected(ClusterState seen, IOException failure) {
        return new Refusal(
                RefusalCode.SNAPSHOT_UNUSABLE,
                "I did not plan to restore " + seen.name() + ".",
                "I must check the snapshot's login and Patroni's leader, and may have to change them in a copy."
                        + " That failed: " + IoErrorText.describe(failure) + ".",
                Remedy.byHand("Fix that and ask again, or name another of the snapshots that `snapshots` lists."));
    }

    /// Asks which snapshot is meant, if the observation shows a loss that was unknown when `latest` was chosen.
    Optional<Refusal> askAboutLatest(ClusterState seen) {
        if (asked.slots().get(SLOT) instanceof Ask.ForName(var word) && word.equalsIgnoreCase("latest")) {
            return LatestRestoreGuard.findRefusal(
                    seen,
                    Survey.chooseRestore(seen),
                    supplied.fileName().flatMap(SnapshotCatalog.of(seen)::findByName));
        }
        return Optional.empty();
    }
}
