package dev.quorate.core.cluster;

import java.util.List;

/// The programs whose keys the bot has recognized in a cluster. Others may use the cluster too.
///
/// - `hasUnreadScopes`: whether Patroni may have more scopes than were read
public record Clients(boolean kubernetes, List<PatroniScope> patroni, boolean hasUnreadScopes) {
    public static final Clients UNKNOWN = new Clients(false, List.of(), false);

    public Clients {
        patroni = List.copyOf(patroni);
    }

    /// One PostgreSQL cluster. Its primary notices the loss of etcd after `minSeconds` to `maxSeconds`.
    public record PatroniScope(String name, PatroniMode mode, int minSeconds, int maxSeconds) {
        public PatroniScope {
            name = CertificateChain.sanitizeName(name);
        }
    }

    /// What decides the fate of a primary that has lost etcd, the worst first. The names are stored.
    public enum PatroniMode {
        DEMOTES,
        /// The settings cannot be read. Patroni then keeps its earlier ones.
        UNREADABLE,
        FAILSAFE,
        PAUSED
    }

    public boolean hasPatroni() {
        return !patroni.isEmpty();
    }

    public boolean isUnknown() {
        return !kubernetes && !hasPatroni();
    }
}
