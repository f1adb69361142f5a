package dev.quorate.core.finding;

import dev.quorate.core.cluster.members.Address;
import java.util.List;
import java.util.Set;

/// One kind of finding. Its symptom, its cause and its cure are in `docs/reference/symptoms.md`.
///
/// - `id`: such as `disk-full`. Scripts and alerts match it, so it never changes.
public record Code(String id, Layer layer, Severity severity) {
    /// The bot's own chores, which leave the cluster and its backups as good as they were. All are notes, so
    /// none becomes an incident. A missed, damaged or uncopied backup is no chore, and neither is a failed test.
    private static final Set<String> HOUSEKEEPING = Set.of(
            "snapshot-not-tested", "change-log-not-tested", "change-log-no-snapshot", "host-not-checked", "bot-slow");

    /// Takes an id, because the store keeps no more of a code.
    public static boolean isHousekeeping(String id) {
        return HOUSEKEEPING.contains(id);
    }

    public boolean isHousekeeping() {
        return isHousekeeping(id);
    }

    /// Begins a finding of this kind. `summary` is one sentence that names the subject and the cause.
    public Finding at(Subject subject, String summary) {
        return new Finding(this, severity, subject, summary, List.of(), "", List.of(), Set.of());
    }

    public Finding on(Address host, String summary) {
        return at(new Subject.Host(host), summary);
    }

    public Finding inCluster(String summary) {
        return at(new Subject.Cluster(), summary);
    }
}
