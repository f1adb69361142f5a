package dev.quorate.store.table;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.file.SigningKeyFile;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The table `signing`: whether a database is signed, and with which key. `store` is the store's name in messages.
///
/// A bot signs the existing rows of its own file. It never signs those of a shared database, because others can write
/// there. Only an operator does that, with [dev.quorate.store.StoreSigner].
public record SigningTable(String store, Jdbi database, RowSigner signatures) {
    private static final Logger LOG = LoggerFactory.getLogger(SigningTable.class);
    private static final String SIGNED_MARK = "everything here is signed";

    /// Signs a file whose key is new. After an interruption, the next start signs it again.
    public void signFileIfUnsigned(SigningKeyFile key) {
        if (readMark().filter(this::isSignedWithOurKey).isEmpty()) {
            if (key.isSigned()) {
                requireNoRows(key.howToTrust());
                requireSameKey();
            }
            new DeliveryTable(database, signatures).signAll();
            signEvents();
            finishSigning();
        }
        if (!key.isSigned()) {
            key.markSigned();
        }
    }

    /// Whether a shared database has rows from a time without a key. Refuses one that is signed with another key, or
    /// that this machine has seen signed before.
    public boolean needsSigning(SharedSigningKey key) {
        // The rows are read first, because another bot writes the mark before its first row.
        if (!hasRows() || readMark().isPresent()) {
            requireSameKey();
            return false;
        }
        if (key.wasSeenSigned()) {
            requireNoRows(key.howToTrust());
        }
        return true;
    }

    public void requireSigned(SharedSigningKey key) {
        if (needsSigning(key)) {
            throw new StoreException("the store " + store + " is not signed. If its bots have had no store-key-file"
                    + " until now, stop them all, and run `quorate record sign`. Otherwise somebody has removed"
                    + " the signatures: check who can write to the database, and restore a backup");
        }
    }

    /// Like `requireSigned`, but also ties an empty database to the key, and remembers that it is signed.
    public void claim(SharedSigningKey key) {
        requireSigned(key);
        if (readMark().isEmpty()) {
            database.useHandle(handle -> handle.execute(
                    "insert into signing (id, mac) values (1, ?) on conflict (id) do nothing",
                    signatures.sign(SIGNED_MARK)));
            requireSameKey();
        }
        key.rememberSigned();
    }

    /// Signs the events of a shared database as found. Its chat messages stay unsigned and are closed, because a signed
    /// one would count as a person's command.
    public void signAsFound() {
        database.useHandle(handle -> handle.execute("update delivery set stage = 'done'"));
        new SealTable(database, signatures).signAllAsFound();
        finishSigning();
    }

    private void signEvents() {
        var events = 0L;
        for (var last = Optional.of(0L); last.isPresent(); ) {
            last = new SealTable(database, signatures).signPage(last.get());
            events = last.orElse(events);
        }
        if (events > 0) {
            LOG.info("signed the store {} as it stood, {} events", store, events);
        }
    }

    private void finishSigning() {
        new OutboxTables(database, signatures).signAll();
        database.useTransaction(transaction -> {
            transaction.execute("delete from signing");
            transaction.execute("insert into signing (id, mac) values (1, ?)", signatures.sign(SIGNED_MARK));
        });
    }

    private void requireSameKey() {
        if (readMark().filter(mark -> !isSignedWithOurKey(mark)).isPresent()) {
            throw new StoreException("the store " + store + " is signed with another key than this bot has;"
                    + " give each bot the same store-key-file");
        }
    }

    private void requireNoRows(String advice) {
        if (hasRows()) {
            throw new StoreException("the store " + store + " was signed and is not any more: somebody changed"
                    + " it, or put an older copy back. " + advice);
        }
    }

    private boolean isSignedWithOurKey(String mark) {
        return signatures.verify(mark, SIGNED_MARK);
    }

    private Optional<String> readMark() {
        return database.withHandle(handle -> handle.createQuery("select mac from signing where id = 1")
                .mapTo(String.class)
                .findOne());
    }

    private boolean hasRows() {
        var query =
                "select exists (select 1 from seal) or exists (select 1 from memo) or exists (select 1 from letter)";
        return database.withHandle(
                handle -> handle.select(query).mapTo(Boolean.class).one());
    }
}
