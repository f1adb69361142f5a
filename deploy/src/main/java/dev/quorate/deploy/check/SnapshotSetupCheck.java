package dev.quorate.deploy.check;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.wiring.SnapshotWiring;
import dev.quorate.snapshot.EncryptedStorage;
import dev.quorate.snapshot.EtcdPrograms;
import dev.quorate.snapshot.S3FileStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks what a cluster's scheduled snapshots need: the programs for a restore test, and the off-site storage.
record SnapshotSetupCheck(SnapshotWiring wiring, ClusterState seen) {

    List<CheckLine> run() throws InterruptedException {
        var lines = new ArrayList<CheckLine>();
        var settings = wiring.cluster().snapshots().orElseThrow();
        var schedule = withPrefix(describeSchedule(settings.schedule()));
        lines.add(settings.ambiguity()
                .map(why -> CheckLine.warn(schedule, "`every`: " + why))
                .orElseGet(() -> CheckLine.ok(schedule)));
        var changeLog = settings.schedule().changeLog();
        changeLog.ifPresent(log -> lines.add(CheckLine.ok(withPrefix(
                "a change log keeps the changes between them, in at most " + Amounts.bytes(log.maxBytes())))));
        checkRestoreTools().ifPresent(lines::add);
        try {
            var storage = wiring.createOffSiteStorage();
            if (storage.isPresent()) {
                lines.add(checkOffSite(storage.get()));
            }
        } catch (IOException e) {
            lines.add(CheckLine.fail(withPrefix(IoErrorText.describe(e)), "correct `key-file` under `copy-to`"));
        }
        return lines;
    }

    private static String describeSchedule(SnapshotSchedule schedule) {
        var reach = schedule.keep().maxAge(schedule.every());
        return "one every " + Amounts.inWords(schedule.every()) + "; I keep "
                + schedule.keep().describe() + ", reaching back up to "
                + Amounts.inWords(reach.toDays() < 7 ? reach : Duration.ofDays(reach.toDays()));
    }

    /// If no member answers, the version is unknown. No restore needs these programs, so their lack is only a warning.
    private Optional<CheckLine> checkRestoreTools() throws InterruptedException {
        var version =
                seen.answered().stream().map(view -> view.status().version()).findFirst();
        if (version.isEmpty()) {
            return Optional.empty();
        }
        if (!version.get().has(Capability.SNAPSHOTS)) {
            return Optional.of(CheckLine.fail(
                    withPrefix("etcd 2 does not support snapshots"), "remove `snapshots` from this cluster"));
        }
        return Optional.of(wiring.etcdPrograms()
                .findToolset(version.get())
                .map(toolset -> CheckLine.ok(
                        withPrefix("restore tests use etcd " + toolset.version() + " from " + toolset.etcd())))
                .orElseGet(() -> CheckLine.warn(
                        withPrefix(EtcdPrograms.describeMissing(version.get())
                                + ", so I only verify the snapshot files. A restore works"
                                + " without these programs"),
                        "for the stronger test, unpack that release of etcd into a folder, and name it"
                                + " in `drill-with`")));
    }

    private CheckLine checkOffSite(EncryptedStorage storage) {
        try {
            var copies = storage.list(Cancellation.NEVER).size();
            var works = withPrefix(storage.name() + " can be written and read, and holds "
                    + Amounts.count(copies, "snapshot")
                    + (storage.storage() instanceof S3FileStorage s3
                            ? "; credentials from " + s3.bucket().credentials().describeSource()
                            : "")
                    + (storage.canDecrypt() ? "" : "; a restore from there needs `key-file`"));
            return storage.testAccess()
                    .map(why -> CheckLine.warn(
                            works + ". Deleting fails: " + why, "allow deleting there, or remove old copies yourself"))
                    .orElseGet(() -> CheckLine.ok(works));
        } catch (IOException e) {
            return CheckLine.fail(
                    withPrefix(storage.name() + " does not work: " + IoErrorText.describe(e)),
                    e instanceof ConnectionBlocked blocked ? blocked.advice() : "repair it, or correct `copy-to`");
        }
    }

    private String withPrefix(String words) {
        return "snapshots of " + seen.name() + ": " + words;
    }
}
