package dev.quorate.etcd.connection;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.Optional;

/// One caller's use of a connection, which others may use at the same time. Closing the lease without `keep` means
/// that the connection is in doubt: nobody new gets it, and it ends when its last user is done.
public final class ChannelLease implements AutoCloseable {
    private final Shared shared;
    private final boolean isReused;
    private boolean isKept;

    /// A connection and the number of its users. Thread-safe.
    static final class Shared {
        private final ManagedChannel channel;
        private int users;
        private boolean isRetired;

        /// One that `isRetired` from the start serves only its first user.
        Shared(ManagedChannel channel, boolean isRetired) {
            this.channel = channel;
            this.isRetired = isRetired;
        }

        synchronized ChannelLease leaseFirst() {
            users++;
            return new ChannelLease(this, false);
        }

        /// Only an established connection is shared, because any other has its own deadline or back-off.
        synchronized Optional<ChannelLease> join() {
            if (isRetired || channel.getState(false) != ConnectivityState.READY) {
                return Optional.empty();
            }
            users++;
            return Optional.of(new ChannelLease(this, true));
        }

        synchronized void retire() {
            isRetired = true;
            if (users == 0) {
                channel.shutdownNow();
            }
        }

        private synchronized void leave(boolean isKept) {
            users--;
            if (isRetired || !isKept) {
                retire();
            }
        }
    }

    private ChannelLease(Shared shared, boolean isReused) {
        this.shared = shared;
        this.isReused = isReused;
    }

    public ManagedChannel channel() {
        return shared.channel;
    }

    /// Whether the connection is older than this lease, and so may have broken unnoticed.
    public boolean isReused() {
        return isReused;
    }

    /// Says that the connection has worked.
    public void keep() {
        isKept = true;
    }

    @Override
    public void close() {
        shared.leave(isKept);
    }
}
