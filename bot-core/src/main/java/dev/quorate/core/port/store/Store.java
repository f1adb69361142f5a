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

    public Store(AuditRecord auditRecord, Outbox outbox, Inbox inbox, Disk disk, HostOutputSpool spool) {
        this(auditRecord, outbox, inbox, disk, spool, RevisionStore.NONE, IncidentRecord.NONE);
    }

    public Store(AuditRecord auditRecord, Outbox outbox, Inbox inbox, Disk disk) {
        this(auditRecord, outbox, inbox, disk, HostOutputSpool.NONE);
    }

    /// Makes a store without a disk that could fill up.
    public Store(AuditRecord auditRecord, Outbox outbox, Inbox inbox) {
        this(auditRecord, outbox, inbox, Disk.UNLIMITED);
    }

    public Store with(IncidentRecord recorded) {
        return new Store(auditRecord, outbox, inbox, disk, spool, revisions, recorded);
    }
}
