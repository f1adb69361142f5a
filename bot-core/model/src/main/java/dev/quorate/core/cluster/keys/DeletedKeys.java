package dev.quorate.core.cluster.keys;

import dev.quorate.core.annotation.Copyable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What `restore keys` would bring back: the keys that existed at a revision, and are absent now. For `revert keys`, it
/// also has those that were overwritten or created since. It has no value, and no name but the one that was typed.
///
/// - `revision`: 0 for the undo of a run, whose keys are of no one revision
/// - `origin`: where they were read, such as `my change log`
/// - `isOnlyInHistory`: the next compaction may destroy them
/// - `caveats`: remarks for the card on how that may differ from what was asked for
/// - `kubernetes`: empty unless some of the keys are objects of Kubernetes
/// - `at`: when the cluster had that revision, if that is known
/// - `reverted`: empty for `restore keys`
@Copyable
public record DeletedKeys(
        KeyPattern pattern,
        long revision,
        String origin,
        boolean isOnlyInHistory,
        List<Caveat> caveats,
        Copy copy,
        LeftOut leftOut,
        Optional<Kubernetes> kubernetes,
        Optional<Instant> at,
        Optional<Reverted> reverted)
        implements DeletedKeysBuilder.With {

    /// The most that one plan brings back.
    public static final int MAX_KEYS = 200_000;

    public DeletedKeys {
        caveats = List.copyOf(caveats);
    }

    public DeletedKeys withCaveat(Caveat caveat) {
        var all = Stream.concat(Stream.of(caveat), caveats.stream()).toList();
        return withCaveats(all);
    }

    /// A remark for the card. It is no `Remark`, because an observation does not depend on plans.
    public record Caveat(boolean isWarning, String words) {
        public static Caveat note(String words) {
            return new Caveat(false, words);
        }

        public static Caveat warning(String words) {
            return new Caveat(true, words);
        }
    }

    /// What it takes to undo the changes up to the revision `last`. The first three counts are the keys
    /// that the plan creates, overwrites and deletes.
    ///
    /// - `changedAgain`: the keys that have changed after `last`. The plan has them only if that was asked for
    /// - `createdObjects`: the created objects of Kubernetes, which the plan leaves to kubectl
    public record Reverted(
            long last, long returning, long overwritten, long deleted, long changedAgain, long createdObjects) {}

    /// The file on the bot's disk that has the keys and their values. `bytes` is the size of those that are written.
    public record Copy(String path, String sha256, int keys, long bytes) {}

    /// The keys of that revision that do not come back, each counted under its first reason.
    ///
    /// - `existing`: they exist now. For `revert keys`, they are already as they were
    /// - `terminating`: Kubernetes had begun to delete them
    /// - `tooLarge`: etcd's `max-request-bytes` has no room for them in a transaction
    /// - `unsafeObjects`: sentences on the Kubernetes objects whose write would cost something that is alive
    public record LeftOut(long existing, long leased, long terminating, long tooLarge, List<String> unsafeObjects) {

        public LeftOut {
            unsafeObjects = List.copyOf(unsafeObjects);
        }
    }

    /// What the objects among the keys need.
    ///
    /// - `isWholeNamespace`: the pattern is the key of a namespace or a CRD, and stands for its objects too
    /// - `withoutNamespace`: the objects whose namespace, or that CRD, is terminating, or stays gone
    /// - `owned`: the objects that are seen to have an owner
    public record Kubernetes(boolean isWholeNamespace, long withoutNamespace, long owned) {}
}
