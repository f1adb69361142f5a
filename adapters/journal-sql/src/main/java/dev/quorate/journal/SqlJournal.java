package dev.quorate.journal;

import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.port.Store;
import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Optional;

/// The journal in a database, with the outbox and the inbox beside it.
///
/// Every refusal is a JournalException whose text is one sentence for a person; its cause is for the log.
public sealed interface SqlJournal extends Journal, AutoCloseable permits SqliteJournal, PostgresqlJournal {
    Outbox outbox();

    Inbox inbox();

    /// All three, on the same database; of a disk only what this machine can tell of it.
    default Store store() {
        return new Store(this, outbox(), inbox());
    }

    /// Holds the whole record against its hashes, and against a checkpoint that was kept elsewhere.
    Verification verify(Optional<Checkpoint> witness);

    /// What claims to have been said in a chat and was not kept by a bot, one sentence each, since the last time. It
    /// counts as nobody's. For whoever leads.
    List<String> forgedDeliveries();

    /// The first event written since the last time that no bot wrote, in a sentence. It counts for nothing, and nothing
    /// can be written after it.
    Optional<String> forgedEvent();

    /// The runs whose plan's digest begins with this, newest first; also those that cannot be read.
    List<RunId> planned(String digest);

    /// Of all runs, newest first.
    List<RunHeading> headings();

    /// The events of a run as they are stored.
    List<Sealed> sealed(RunId run);

    @Override
    void close();
}
