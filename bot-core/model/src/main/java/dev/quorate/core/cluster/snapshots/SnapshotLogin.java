package dev.quorate.core.cluster.snapshots;

import java.util.List;
import java.util.Optional;

/// Whether the bot could log in as root to a cluster restored from a snapshot, which brings back its users and
/// passwords. It is never stored, because it depends on the credentials that the bot has now.
public sealed interface SnapshotLogin {
    /// The file is not at hand, or its users cannot be read.
    record Unknown() implements SnapshotLogin {}

    /// The snapshot asks for a password, and comparing it would take too long.
    record Unchecked() implements SnapshotLogin {}

    /// Authentication is disabled in the snapshot.
    ///
    /// - `neededNow`: the cluster is known to have it enabled, so a restore enables it in a copy
    record NotNeeded(boolean neededNow) implements SnapshotLogin {}

    record Works() implements SnapshotLogin {}

    /// `user` is the bot's own: the configured one, or the common name of its certificate. It is empty without both.
    record Fails(Cause cause, String user) implements SnapshotLogin {
        public String describeCause() {
            return switch (cause) {
                case NO_CREDENTIALS -> "the snapshot has authentication enabled, and I have no user and password";
                case NO_SUCH_USER -> "the snapshot has authentication enabled, and lacks my user " + user;
                case OTHER_PASSWORD -> "the snapshot has a different password for my user " + user;
                case NOT_ROOT -> "my user " + user + " does not have the role root in the snapshot";
            };
        }
    }

    enum Cause {
        NO_CREDENTIALS,
        NO_SUCH_USER,
        OTHER_PASSWORD,
        NOT_ROOT
    }

    /// Whether one of these lacks a login that the cluster is known to demand.
    static boolean isRequiredNow(List<Snapshot> snapshots) {
        return snapshots.stream().anyMatch(one -> one.login().equals(new NotNeeded(true)));
    }

    /// Empty if there is nothing to say.
    default Optional<String> describe() {
        return switch (this) {
            case Unknown _ -> Optional.empty();
            case NotNeeded(var neededNow) ->
                neededNow
                        ? Optional.of("Authentication is disabled in this snapshot, so a restore turns it on.")
                        : Optional.empty();
            case Unchecked _ -> Optional.of("I have not checked my password against this snapshot.");
            case Works _ -> Optional.of("My etcd login will work after a restore.");
            case Fails fails ->
                Optional.of("I would not be able to log in to etcd after a restore: " + fails.describeCause() + ".");
        };
    }
}
