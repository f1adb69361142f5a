package dev.quorate.core.cluster.keys;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.MemberId;
import java.util.Optional;
import java.util.Set;

/// What is known of the keys that a member holds, and of its followers. Each part is empty if it was not asked for or
/// not told.
@Copyable
public record Contents(
        Optional<Boolean> kubernetes,
        Optional<Usage> usage,
        Optional<KeyHistory> keys,
        Optional<Clients> clients,
        Optional<Followers> followers)
        implements ContentsBuilder.With {
    public static final Contents UNKNOWN =
            new Contents(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /// What Raft on a leader says of the members, itself included.
    ///
    /// - `replicating`: those to which it sends its log without a failure
    public record Followers(Set<MemberId> known, Set<MemberId> replicating) {
        /// The leader was asked, and has not told.
        public static final Followers UNREAD = new Followers(Set.of(), Set.of());

        public boolean isRead() {
            return !known.isEmpty();
        }
    }

    public Contents withFollowers(Followers read) {
        return withFollowers(Optional.of(read));
    }

    /// Takes from a later reading what that has found.
    public Contents completedBy(Contents later) {
        return new Contents(
                later.kubernetes.or(() -> kubernetes),
                later.usage.or(() -> usage),
                later.keys.or(() -> keys),
                later.clients.or(() -> clients),
                later.followers.or(() -> followers));
    }
}
