package dev.quorate.core.cluster.keys;

import dev.quorate.core.text.TextEscaper;
import java.util.List;

/// The programs whose keys the bot has recognized in a cluster. Others may use the cluster too.
///
/// - `hasUnreadScopes`: whether Patroni may have more scopes than were read
/// - `mustLogIn`: whether etcd's authentication was on when the bot last knew
public record Clients(boolean kubernetes, List<PatroniScope> patroni, boolean hasUnreadScopes, boolean mustLogIn) {
    public static final Clients UNKNOWN = new Clients(false, List.of(), false, false);

    public Clients {
        patroni = List.copyOf(patroni);
    }

    /// One PostgreSQL cluster. Its primary notices the loss of etcd after `minSeconds` to `maxSeconds`.
    ///
    /// - `leader`: the node that has the leader key; empty if none has
    public record PatroniScope(String name, PatroniMode mode, int minSeconds, int maxSeconds, String leader) {
        public static final String DEFAULT_NAMESPACE = "/service";

        public PatroniScope {
            name = TextEscaper.sanitizeName(name);
            leader = TextEscaper.sanitizeName(leader);
        }

        public String toKey(String entry) {
            return (name.startsWith("/") ? name : DEFAULT_NAMESPACE + "/" + name) + "/" + entry;
        }

        public boolean isLedBy(String node) {
            return leader.equals(TextEscaper.sanitizeName(node));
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

    public Clients withLogin(boolean isRequired) {
        return new Clients(kubernetes, patroni, hasUnreadScopes, isRequired);
    }

    public boolean hasPatroni() {
        return !patroni.isEmpty();
    }

    public boolean isUnknown() {
        return !kubernetes && !hasPatroni();
    }
}
