package dev.quorate.store.table;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.store.file.SignedMarker;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The table `signing`: whether everything in a database is signed, and with which key. A database written by an
/// older version or by a bot without a key is signed once, as it is. `store` is the store's name in messages.
public record SigningTable(String store, Jdbi database, RowSigner signatures) {
    private static final Logger LOG = LoggerFactory.getLogger(SigningTable.class);
    private static final String SIGNED_MARK = "everything here is signed";

    /// Refuses a signed database if this bot has no key or a different one.
    public void requireSameKey() {
        readMark().ifPresent(mark -> {
            if (!signatures.hasKey()) {
                throw new StoreException("the store " + store + " is signed, and this bot has no key for it; write"
                        + " store-key-file, with the key that the other bots have");
            }
            if (!isSignedWithOurKey(mark)) {
                throw new StoreException("the store " + store + " is signed with another key than this bot has;"
                        + " give each bot the same store-key-file");
            }
        });
    }

    /// Signs an unsigned database, one page per write. After an interruption, signed rows are not signed again.
    public void signIfUnsigned(SignedMarker marker, PageWriter pages) {
        if (!signatures.hasKey()) {
            return;
        }
        if (readMark().filter(this::isSignedWithOurKey).isEmpty()) {
            if (marker.isSigned() && hasEvents()) {
                throw new StoreException("the store " + store + " was signed and is not any more: somebody changed"
                        + " it, or put an older copy back. " + marker.howToTrust());
            }
            if (!marker.mayReplaceKey()) {
                requireSameKey();
            }
            signAll(pages);
        }
        if (!marker.isSigned()) {
            marker.markSigned();
        }
    }

    /// Runs the write of one page in the store. A page returns its last position, or empty if it was the last.
    public interface PageWriter {
        Optional<Long> write(Supplier<Optional<Long>> page);
    }

    private void signAll(PageWriter pages) {
        var events = 0L;
        for (var last = Optional.of(0L); last.isPresent(); ) {
            var from = last.get();
            last = pages.write(() -> new SealTable(database, signatures).signPage(from));
            events = last.orElse(events);
        }
        pages.write(() -> {
            new DeliveryTable(database, signatures).signAll();
            new OutboxTables(database, signatures).signAll();
            database.useTransaction(this::writeSignedMark);
            return Optional.empty();
        });
        if (events > 0) {
            LOG.info("signed the store {} as it stood, {} events", store, events);
        }
    }

    private void writeSignedMark(Handle transaction) {
        transaction.execute("delete from signing");
        transaction.execute("insert into signing (id, mac) values (1, ?)", signatures.sign(SIGNED_MARK));
    }

    private boolean isSignedWithOurKey(String mark) {
        return signatures.verify(mark, SIGNED_MARK);
    }

    private Optional<String> readMark() {
        return database.withHandle(handle -> handle.createQuery("select mac from signing where id = 1")
                .mapTo(String.class)
                .findOne());
    }

    private boolean hasEvents() {
        return database.withHandle(handle -> handle.createQuery("select position from seal limit 1")
                .mapTo(Long.class)
                .findOne()
                .isPresent());
    }
}
