package dev.quorate.core.keys;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Copies the keys that a request would bring back into a [KeyFile], before the plan is made. A compaction or a deleted
/// snapshot can then no longer take them away. It changes nothing in the cluster.
///
/// - `cancel`: also ends the copying when the bot's disk gets short
public record KeyStager(PastKeys.Finder past, KeyValueReader etcd, KeptKeys kept, Cancellation cancel) {

    public static final String NARROW_REQUEST = "Ask for a longer prefix, and then for the next one.";

    static final int MAX_NAMES_SHOWN = 15;

    /// A namespace is written a few times while it terminates.
    private static final int MAX_STEPS_BACK = 20;

    /// `someNames` are a few of the keys that come back. They are confidential.
    public record Staged(DeletedKeys keys, List<String> someNames) {}

    private sealed interface Attempt {}

    private record Finished(Staged staged) implements Attempt {}

    /// The namespace had begun to terminate at that moment already.
    private record TooLate(KeyValueFields namespace) implements Attempt {}

    /// `when` is a moment's word, or the name of a snapshot.
    public Staged stage(KeyPattern pattern, String when) throws IOException {
        var earlier = kept.open();
        try {
            var staged = stageFromPast(pattern, when);
            if (staged.keys().isOnlyInHistory()) {
                kept.keep(staged.keys());
            }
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
            var objects =
                    pattern.isPrefix() ? Optional.<KeySelection>empty() : KeySelection.ofUsualNamespace(pattern.key());
            var meant = objects.isPresent() ? pattern : pattern.asPrefix();
            return copy(meant, objects.orElse(KeySelection.of(meant)), keys, keys.warnings());
        }
        var namespace = KeySelection.ofNamespace(named.get());
        if (namespace.isEmpty()) {
            return copy(pattern, KeySelection.of(pattern), keys, keys.warnings());
        }

        var value = new KubernetesValue(named.get().value());
        if (value.isTerminating()) {
            return new TooLate(named.get());
        }
        var warnings = new ArrayList<>(keys.warnings());
        if (later.isPresent()) {
            warnings.add("The namespace was terminating at the moment that you named, so I went back to before that.");
        }
        if (value.isEncrypted()) {
            warnings.add("WARNING: The namespace is encrypted, so I cannot see whether it was terminating at revision "
                    + keys.revision() + ". If it was, Kubernetes deletes it again.");
        }
        return copy(pattern, namespace.get(), keys, warnings);
    }

    private Attempt copy(KeyPattern pattern, KeySelection selection, PastKeys keys, List<String> warnings)
            throws IOException {
        try (var file = new KeyFileWriter(kept.folder(), cancel)) {
            var collector = new AbsentKeyCollector(selection, etcd, file);
            keys.source().scan(selection, collector);

            var kubernetes = collector.readKubernetesFacts();
            var found = new DeletedKeys(
                    pattern,
                    keys.revision(),
                    keys.origin(),
                    keys.source() instanceof HistoryKeySource,
                    warnings,
                    file.commit(),
                    collector.leftOut(),
                    kubernetes);
            return new Finished(new Staged(found, collector.firstNames()));
        }
    }

    private static KeysUnavailable refuseTerminating(KeyPattern namespace) {
        return new KeysUnavailable(
                "The namespace was terminating at that moment, and I cannot find it as it was before.",
                "Ask again with an earlier moment or snapshot. " + BotCommand.changes(namespace)
                        + " shows when its deletion began.");
    }
}
