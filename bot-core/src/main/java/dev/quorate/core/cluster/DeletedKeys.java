package dev.quorate.core.cluster;

import java.util.List;
import java.util.Optional;

/// What `restore keys` would bring back: the keys that existed at a revision, and are absent now. It has no value, and
/// no name but the one that was typed.
///
/// - `origin`: where they were read, such as `my change log`
/// - `isOnlyInHistory`: the next compaction may destroy them
/// - `warnings`: remarks for the card on how that may differ from what was asked for
/// - `kubernetes`: empty unless some of the keys are objects of Kubernetes
public record DeletedKeys(
        KeyPattern pattern,
        long revision,
        String origin,
        boolean isOnlyInHistory,
        List<String> warnings,
        Copy copy,
        LeftOut leftOut,
        Optional<Kubernetes> kubernetes) {

    /// The most that one plan brings back.
    public static final int MAX_KEYS = 200_000;

    public DeletedKeys {
        warnings = List.copyOf(warnings);
    }

    /// The file on the bot's disk that has the keys and their values. `bytes` is its size.
    public record Copy(String path, String sha256, int keys, long bytes) {}

    /// The keys of that revision that do not come back, each counted under its first reason.
    ///
    /// - `terminating`: Kubernetes had begun to delete them
    /// - `tooLarge`: etcd's `max-request-bytes` has no room for them in a transaction
    public record LeftOut(long existing, long leased, long terminating, long tooLarge) {}

    /// What the objects among the keys need.
    ///
    /// - `isWholeNamespace`: the pattern is the key of a namespace, and stands for its objects too
    /// - `withoutNamespace`: the objects whose namespace is terminating, or stays gone
    /// - `owned`: the objects that are seen to have an owner
    public record Kubernetes(boolean isWholeNamespace, long withoutNamespace, long owned) {}
}
