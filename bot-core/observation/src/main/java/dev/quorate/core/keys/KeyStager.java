package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.KeptKeys;
import dev.quorate.core.gate.keys.KeyFile;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.gate.keys.KeyJournal;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.remedy.BotCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Copies the keys that a request would write or replace into a [KeyFile], before the plan is made. A compaction or a
/// deleted snapshot can then no longer take them away. It changes nothing in the cluster.
///
/// - `cancel`: also ends the copying when the bot's disk gets short
/// - `at`: the time of the request
public record KeyStager(PastKeys.Finder past, KeyValueReader etcd, KeptKeys kept, Cancellation cancel, Instant at) {

    public static final String NARROW_REQUEST = "Ask for a longer prefix, and then for the next one.";

    static final int MAX_NAMES_SHOWN = 15;

    /// A namespace is written a few times while it terminates.
    private static final int MAX_STEPS_BACK = 20;

    /// `someNames` are a few of the keys that the plan changes. They are confidential.
    public record Staged(DeletedKeys keys, List<String> someNames) {}

    private sealed interface Attempt {}

    private record Finished(Staged staged) implements Attempt {}

    /// The namespace had begun to terminate at that moment already.
    private record TooLate(KeyValueFields namespace) implements Attempt {}

    /// `when` is a moment's word, or the name of a snapshot.
    public Staged stage(KeyPattern pattern, String when) throws IOException {
        var earlier = kept.open(KeyFile.Change::written);
        try {
            var staged = keepIfOnlyInHistory(stageFromPast(pattern, when));
            if (earlier.isEmpty() || staged.keys().revision() >= earlier.get().revision()) {
                return staged;
            }
        } catch (KeysUnavailable e) {
            if (earlier.isEmpty()) {
                throw e;
            }
        }
        // The history is compacted, and no snapshot is as new.
        return ((Finished) stage(pattern, earlier.get(), Optional.empty())).staged();
    }

    /// Copies what it takes to undo the changes between two moments, which must be in their order.
    public Staged stage(RevertRequest request) throws IOException {
        try {
            return keepIfOnlyInHistory(past.read(request.from(), before -> {
                if (request.to().isEmpty()) {
                    var now = new HistoryKeySource(etcd, etcd.readRevision());
                    return stage(
                            request, before, new PastKeys(now.revision(), Optional.empty(), "", List.of(), now), now);
                }
                return past.read(request.to().get(), after -> stage(request, before, after));
            }));
        } catch (KeysUnavailable e) {
            var before = kept.open(KeyFile.Change::written).orElseThrow(() -> e);
            var after = kept.open(KeyFile.Change::replaced).orElseThrow(() -> e);
            return stage(
                    request,
                    before,
                    after.withCaveats(List.of(
                            Caveat.warning("etcd has compacted these changes. My copy has only those that the same"
                                    + " request found earlier."))));
        }
    }

    /// Copies what it takes to undo a run that has ended, from the values that it has replaced.
    public Staged stageUndo(RevertRequest request, Action.OnKeys run) throws IOException {
        var path = Path.of(run.path());
        if (!Files.exists(path)) {
            throw new KeysUnavailable(
                    "I keep the values that a run has replaced for a day, and have none of that plan.",
                    BotCommand.changes(request.keys()) + " lists the changes that I can still undo.");
        }
        try (var file = new KeyFile(path, run.sha256());
                var journal = new KeyJournal(KeyFolder.journalOf(path), file.size())) {
            Function<PastKeys.Source, PastKeys> state = source ->
                    new PastKeys(0, Optional.empty(), "my copy of what that run has replaced", List.of(), source);
            return stage(
                    request,
                    state.apply(file.toSource(journal::mayBeWritten, KeyFile.Change::replaced)),
                    state.apply(file.toSource(journal::mayBeWritten, KeyFile.Change::written)));
        }
    }

    private Staged stage(RevertRequest request, PastKeys before, PastKeys after) throws IOException {
        if (after.revision() < before.revision()) {
            throw new KeysUnavailable(
                    "Revision " + before.revision() + " is later than revision " + after.revision() + ".",
                    "Name the moment before the changes after `from`, and the one after them after `to`.");
        }
        return stage(request, before, after, new HistoryKeySource(etcd, etcd.readRevision()));
    }

    private Staged stage(RevertRequest request, PastKeys before, PastKeys after, PastKeys.Source now)
            throws IOException {
        var typed = request.keys();
        var earlier = typed.isPrefix() ? Optional.<KeyValueFields>empty() : before.read(typed.key());
        var named = earlier.isPresent() || typed.isPrefix() ? earlier : after.read(typed.key());
        var container =
                named.isPresent() ? KeySelection.ofContainer(named.get()) : KeySelection.ofUsualContainer(typed);
        if (container.isPresent()
                && earlier.filter(one -> new KubernetesValue(one.value()).isTerminating())
                        .isPresent()) {
            throw refuseTerminating(typed);
        }

        var meant = named.isPresent() || container.isPresent() ? typed : typed.asPrefix();
        var selection = container.orElse(KeySelection.of(meant));
        try (var file = new KeyFileWriter(kept.folder(), cancel)) {
            return new ChangedKeyCollector(request, selection, new KeyCopier(selection, etcd, file, at))
                    .copy(meant, before.withCaveats(after.caveats()), after, now);
        }
    }

    private Staged keepIfOnlyInHistory(Staged staged) throws IOException {
        if (staged.keys().isOnlyInHistory()) {
            kept.keep(staged.keys());
        }
        return staged;
    }

    private Staged stageFromPast(KeyPattern pattern, String when) throws IOException {
        var attempt = past.read(when, keys -> stage(pattern, keys, Optional.empty()));

        for (var steps = 0; attempt instanceof TooLate(var later); steps++) {
            if (steps == MAX_STEPS_BACK) {
                throw refuseTerminating(pattern);
            }
            attempt =
                    past.read(Long.toString(later.modRevision() - 1), keys -> stage(pattern, keys, Optional.of(later)));
        }
        return ((Finished) attempt).staged();
    }

    /// `later` is the terminating namespace, if this is a step back from it.
    private Attempt stage(KeyPattern pattern, PastKeys keys, Optional<KeyValueFields> later) throws IOException {
        var named = pattern.isPrefix() ? Optional.<KeyValueFields>empty() : keys.read(pattern.key());
        if (later.isPresent()
                && !named.map(KeyValueFields::createRevision).equals(later.map(KeyValueFields::createRevision))) {
            throw refuseTerminating(pattern);
        }

        if (named.isEmpty()) {
            // A namespace does not stand for the others whose names begin like it.
            var objects = KeySelection.ofUsualContainer(pattern);
            var meant = objects.isPresent() ? pattern : pattern.asPrefix();
            return copy(meant, objects.orElse(KeySelection.of(meant)), keys);
        }
        var namespace = KeySelection.ofContainer(named.get());
        if (namespace.isEmpty()) {
            return copy(pattern, KeySelection.of(pattern), keys);
        }

        var value = new KubernetesValue(named.get().value());
        if (value.isTerminating()) {
            return new TooLate(named.get());
        }
        var caveats = new ArrayList<Caveat>();
        if (later.isPresent()) {
            caveats.add(Caveat.note("It was terminating at the moment that you named, so I went back to before that."));
        }
        if (value.isEncrypted()) {
            caveats.add(
                    Caveat.warning(pattern + " is encrypted, so I cannot see whether it was terminating at revision "
                            + keys.revision() + ". If it was, Kubernetes deletes it again."));
        }
        return copy(pattern, namespace.get(), keys.withCaveats(caveats));
    }

    private Attempt copy(KeyPattern pattern, KeySelection selection, PastKeys keys) throws IOException {
        try (var file = new KeyFileWriter(kept.folder(), cancel)) {
            var copier = new KeyCopier(selection, etcd, file, at);
            var collector = new AbsentKeyCollector(selection, etcd, copier);
            keys.source().scan(selection, collector);
            var isOneKey = !selection.pattern().isPrefix();
            return new Finished(copier.finish(
                    copier.select(_ -> true, isOneKey), pattern, keys, collector.countExisting(), Optional.empty()));
        }
    }

    private static KeysUnavailable refuseTerminating(KeyPattern namespace) {
        return new KeysUnavailable(
                namespace + " was terminating at that moment, and I cannot find it as it was before.",
                "Ask again with an earlier moment or snapshot. " + BotCommand.changes(namespace)
                        + " shows when its deletion began.");
    }
}
