package dev.quorate.core.changelog;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.KubernetesObject;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyValueFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Changes of keys without a lease that a person would see as one, and that one `revert keys` undoes.
///
/// - `keys`: the narrowest pattern that has them all
/// - `names`: the first few of them
/// - `previous`: the latest revision at which any of them had changed before
/// - `isBusy`: it only overwrites keys that are overwritten all the time
/// - `age`: for a single key, how long it had had the value that the undo brings back
/// - `plan`: the id of the bot's own plan whose run made these changes
public record ChangeEntry(
        Span span,
        Map<ChangeKind, Long> counts,
        KeyPattern keys,
        List<KeyPattern> names,
        long previous,
        Undo undo,
        boolean isBusy,
        Optional<Age> age,
        Optional<String> plan) {

    public static final Comparator<ChangeEntry> NEWEST_FIRST = Comparator.comparing((ChangeEntry one) -> one.span.at())
            .thenComparingLong(one -> one.span.before())
            .reversed();

    /// The changes lead from the revision `before` to `last`. `isAlone` is true if no other revision lies among them.
    public record Span(long before, long last, Instant at, Instant end, boolean isAlone) {}

    /// Unless it is exact, the value is at least this old.
    public record Age(Duration length, boolean isExact) {}

    /// What an undo would do now. Of an entry's keys, the one that comes first here decides.
    public enum Undo {
        READY,
        /// It leaves some keys alone, because they have changed again.
        PARTLY_CHANGED,
        /// It does something only if it includes the keys that have changed again.
        CHANGED,
        TOO_LARGE,
        /// The namespace or the CRD is not gone yet.
        TERMINATING,
        /// The keys are created objects of Kubernetes.
        FOR_KUBECTL,
        /// The keys are the state of pods, which Kubernetes keeps.
        NEVER_OVERWRITTEN,
        /// Their deletion began before the changes that were read.
        TOO_OLD,
        /// The keys have a lease now, or are terminating.
        BLOCKED,
        /// The keys were created again. Their earlier values are unknown, or no plan replaces such objects.
        EXISTS_AGAIN,
        /// The keys are as they were before.
        DONE;

        public boolean hasCommand() {
            return compareTo(CHANGED) <= 0;
        }
    }

    /// Returns why no plan undoes such a change of this key, whatever happens later.
    static Optional<Undo> findObstacle(ChangeKind kind, KeyValueFields stored) {
        return KubernetesObject.of(stored).flatMap(object -> switch (kind) {
            case CREATED -> Optional.of(Undo.FOR_KUBECTL);
            case OVERWRITTEN -> object.isNeverOverwritten() ? Optional.of(Undo.NEVER_OVERWRITTEN) : Optional.empty();
            case DELETED -> Optional.empty();
        });
    }

    /// Whether its undo brings back the objects of a Kubernetes namespace or CRD.
    public boolean bringsBackContainer() {
        return undo.hasCommand()
                && counts.containsKey(ChangeKind.DELETED)
                && KeySelection.ofUsualContainer(keys).isPresent();
    }

    public long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns the undo, given the words for the states before and after it. Only revisions can be so exact that the
    /// kinds need not be named.
    public RevertRequest toRequest(KeyPattern pattern, String from, Optional<String> to) {
        var isExact = span.isAlone() && from.equals(Long.toString(span.before()));
        return new RevertRequest(pattern, from, to, isExact ? ChangeKind.ALL : counts.keySet(), undo == Undo.CHANGED);
    }
}
