package dev.quorate.core.port;

/// Holds all that survives the process: the audit record, the outbox, the inbox, their disk, the hosts' surplus
/// output, and how far each cluster's data went.
public record Store(
        Journal journal,
        Outbox outbox,
        Inbox inbox,
        Disk disk,
        Spool spool,
        Sightings sightings,
        IncidentJournal incidents) {

    public Store(Journal journal, Outbox outbox, Inbox inbox, Disk disk, Spool spool) {
        this(journal, outbox, inbox, disk, spool, Sightings.NONE, IncidentJournal.NONE);
    }

    public Store(Journal journal, Outbox outbox, Inbox inbox, Disk disk) {
        this(journal, outbox, inbox, disk, Spool.NONE);
    }

    /// Makes a store without a disk that could fill up.
    public Store(Journal journal, Outbox outbox, Inbox inbox) {
        this(journal, outbox, inbox, Disk.ENDLESS);
    }

    public Store with(IncidentJournal recorded) {
        return new Store(journal, outbox, inbox, disk, spool, sightings, recorded);
    }
}
