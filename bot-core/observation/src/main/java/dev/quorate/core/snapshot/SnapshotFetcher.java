package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the snapshot that a restore names: among the bot's own, as another tool's file, or in the off-site storage.
final class SnapshotFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
    private static final int MAX_NAMED_COPIES = 5;
    /// How long a restore waits for a listing or a count that it can do without.
    static final Duration SHORT_TIMEOUT = Duration.ofSeconds(10);
    private static final SnapshotProvider.Result READY = new SnapshotProvider.Ready(List.of(), Optional.empty());

    private final SnapshotIndex index;
    private final SnapshotPorts ports;
    private final OffSiteCaller calls;
    private final Cancellation cancel;
    private final Set<String> filesBeingFetched = ConcurrentHashMap.newKeySet();

    SnapshotFetcher(SnapshotIndex index, Executor threads, Cancellation cancel) {
        this.index = index;
        this.cancel = cancel;
        ports = index.ports();
        calls = new OffSiteCaller(threads, index.clock());
    }

    SnapshotProvider.Result obtain(String word, Consumer<String> progress) {
        try {
            countNewestKeys();
            return word.equalsIgnoreCase("latest") ? obtainLatest(progress) : obtainByName(word, progress);
        } catch (IOException e) {
            return refusal(
                    "I cannot get the snapshot `" + word + "`: " + IoErrorText.describe(e) + ".",
                    "Fix that and ask again. `snapshots` lists those that I have here.");
        }
    }

    /// A plan may just have saved the emptied cluster.
    private void countNewestKeys() {
        try {
            index.countKeys(2, withShortDeadline());
        } catch (IOException e) {
            LOG.warn("the keys of a snapshot were not counted: {}", IoErrorText.describe(e));
        }
    }

    private SnapshotProvider.Result obtainLatest(Consumer<String> progress) throws IOException {
        if (ports.offSiteStorage().isEmpty()) {
            return READY;
        }
        var storage = ports.offSiteStorage().get();
        var hasOwn = index.catalog().latestOnDisk().isPresent();
        try {
            index.listOffSite(calls, hasOwn ? SHORT_TIMEOUT : OffSiteCaller.CALL_TIMEOUT, cancel);
            var catalog = index.catalog();
            var away = catalog.bestToRestore()
                    .or(() -> catalog.all().stream().findFirst())
                    .filter(one -> !catalog.isOnDisk(one));
            if (away.isPresent()) {
                fetch(away.get(), progress);
            }
            return READY;
        } catch (IOException e) {
            if (hasOwn) {
                return new SnapshotProvider.Ready(
                        List.of(Remark.warning(storage.name()
                                + " may have a better snapshot than this one, but I could not get it: "
                                + IoErrorText.describe(e)
                                + ".")),
                        Optional.empty());
            }
            if (index.offSiteCatalog().all().size() < 2 || !storage.canDecrypt()) {
                throw e;
            }
            return refusal(
                    "I cannot get the latest snapshot from " + storage.name() + ": " + IoErrorText.describe(e) + ".",
                    describeNewestCopies() + " Fix that and ask again, or name an older one.");
        }
    }

    /// A snapshot on the bot's disk needs no off-site storage, which may be down with the cluster.
    private SnapshotProvider.Result obtainByName(String name, Consumer<String> progress) throws IOException {
        var storage = ports.offSiteStorage();
        var file = ports.findSnapshot(name);
        if (file.filter(one -> !one.is(Proof.Kind.DAMAGED) || one.copy().isEmpty())
                .isPresent()) {
            return READY;
        }
        var isAdopted = file.isEmpty()
                && (storage.isEmpty() || !ports.folder().listResized().contains(name))
                && ports.folder().importFile(name, index.clock().now());
        if (isAdopted || storage.isEmpty()) {
            return READY;
        }
        var copies = index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel);
        var copy = index.offSiteCatalog().findByName(name);
        if (copy.isPresent()) {
            var more = index.catalog().findByName(name).orElse(copy.get()).provenance();
            fetch(copy.get().withProvenance(copy.get().provenance().fillGapsFrom(more)), progress);
        } else if (!copies.isEmpty() && file.isEmpty()) {
            var searched = ports.folder().path() + " or in " + storage.get().name();
            return refusal(
                    "There is no usable snapshot `" + name + "` in " + searched + ".",
                    describeNewestCopies() + " Ask again with one of these names.");
        }
        return READY;
    }

    private String describeNewestCopies() {
        return index.offSiteCatalog().all().stream()
                .limit(MAX_NAMED_COPIES)
                .map(one -> one.fileName()
                        + (one.is(Proof.Kind.DAMAGED) ? " (damaged)" : " (revision " + one.revision() + ")"))
                .collect(Collectors.joining(", ", "The newest off-site copies are ", "."));
    }

    void fetch(Snapshot copy, Consumer<String> progress) throws IOException {
        var storage = ports.storage();
        var name = copy.fileName();
        if (!storage.canDecrypt()) {
            throw new IOException("I have only the public key. Set `key-file` under `copy-to`, and reload Quorate");
        }
        ports.requireSpace(copy.bytes());
        if (!filesBeingFetched.add(name)) {
            throw new IOException("I am still fetching " + name + " for an earlier request");
        }
        try {
            progress.accept("I am fetching `" + name + "` (" + Amounts.bytes(copy.bytes()) + ") from " + storage.name()
                    + ". I will post the plan afterwards.");
            calls.call(OffSiteCaller.transferDeadline(copy), cancel, watched -> {
                try (var bytes = storage.open(name, watched)) {
                    var fetched = copy.withProvenance(copy.provenance().asFetched());
                    ports.folder().receive(fetched, bytes, ports.cancelIfDiskLow(0, watched));
                }
                return true;
            });
        } catch (OffSiteStorage.DamagedCopy e) {
            index.noteDamagedCopy(name, IoErrorText.describe(e));
            throw new IOException("the copy of " + name + " is damaged: " + IoErrorText.describe(e), e);
        } finally {
            filesBeingFetched.remove(name);
        }
        LOG.info("fetched {} from {}", name, storage.name());
        try {
            for (var file : ports.findSnapshot(name).stream().toList()) {
                index.countKeys(file, withShortDeadline());
            }
        } catch (IOException e) {
            LOG.info("the number of keys in {} is that of its note: {}", name, IoErrorText.describe(e));
        }
    }

    /// Millions of keys take minutes to count, and a restore does not wait for that.
    Cancellation withShortDeadline() {
        var end = index.clock().elapsed().plus(SHORT_TIMEOUT);
        return () -> {
            cancel.throwIfCanceled();
            if (index.clock().elapsed().compareTo(end) > 0) {
                throw new IOException("counting takes too long");
            }
        };
    }

    SnapshotProvider.Failed refusal(String why, String instead) {
        return refusal(why, Remedy.byHand(instead));
    }

    SnapshotProvider.Failed refusal(String why, Remedy instead) {
        return new SnapshotProvider.Failed(new Refusal(
                RefusalCode.SNAPSHOT_UNUSABLE, "I did not plan to restore " + ports.cluster() + ".", why, instead));
    }
}
