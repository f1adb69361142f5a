package dev.quorate.core.port;

/// What survives the process, in one store: the record of the runs, what is on its way out, and what came
/// in; the disk that this and the snapshots are on; what hosts said that is too much for the record; and how far
/// the clusters' data went.
public record Store(Journal journal, Outbox outbox, Inbox inbox, Disk disk, Spool spool, Sightings sightings) {
    public Store(Journal journal, Outbox outbox, Inbox inbox, Disk disk, Spool spool) {
        this(journal, outbox, inbox, disk, spool, Sightings.NONE);
    }

    public Store(Journal journal, Outbox outbox, Inbox inbox, Disk disk) {
        this(journal, outbox, inbox, disk, Spool.NONE);
    }

    /// Makes a store without a disk that could fill up.
    public Store(Journal journal, Outbox outbox, Inbox inbox) {
        this(journal, outbox, inbox, Disk.ENDLESS);
    }
}
