package dev.quorate.core.port.store;

import dev.quorate.core.port.Disk;
/// Holds all that survives the process: the audit record, the outbox, the inbox, their disk, the hosts' surplus
/// output, and how far each cluster's data went.

public record Store(
        AuditRecord auditRecord,
        Outbox outbox,
        Inbox inbox,
        Disk disk,
        HostOutputSpool spool,
        RevisionStore revisions,
        IncidentRecord incidents) {

    /// Makes a store without a disk that could fill up.
    public static Store of(AuditRecord auditRecord, Outbox outbox, Inbox inbox) {
        return new Store(
                auditRecord,
                outbox,
                inbox,
                Disk.UNLIMITED,
                HostOutputSpool.NONE,
                RevisionStore.NONE,
                IncidentRecord.NONE);
    }

    public Store withIncidents(IncidentRecord recorded) {
        return new Store(auditRecord, outbox, inbox, disk, spool, revisions, recorded);
    }
}
