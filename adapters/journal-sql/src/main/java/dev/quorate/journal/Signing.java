package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The table `signing`: whether everything in a database is signed, and with which key. A database written by an
/// older version or by a bot without a key is signed once, as it is. `store` is the store's name in messages.
record Signing(String store, Jdbi database, Signatures signatures) {
    private static final Logger LOG = LoggerFactory.getLogger(Signing.class);
    private static final String MARK = "everything here is signed";

    /// Refuses a signed database if this bot has no key or a different one.
    void refuseOtherKey() {
        mark().ifPresent(mark -> {
            if (!signatures.isOn()) {
                throw new StoreException("the store " + store + " is signed, and this bot has no key for it; write"
                        + " store-key-file, with the key that the other bots have");
            }
            if (!isOurs(mark)) {
                throw new StoreException("the store " + store + " is signed with another key than this bot has;"
                        + " give each bot the same store-key-file");
            }
        });
    }

    /// Signs an unsigned database, one page per write. After an interruption, signed rows are not signed again.
    void begin(SignedMarker marker, PageWriter pages) {
        if (!signatures.isOn()) {
            return;
        }
        if (mark().filter(this::isOurs).isEmpty()) {
            if (marker.isSigned() && hasEvents()) {
                throw new StoreException("the store " + store + " was signed and is not any more: somebody changed"
                        + " it, or put an older copy back. " + marker.howToTrust());
            }
            if (!marker.mayReplaceKey()) {
                refuseOtherKey();
            }
            signAll(pages);
        }
        if (!marker.isSigned()) {
            marker.remember();
        }
    }

    /// Runs the write of one page in the store. A page returns its last position, or empty if it was the last.
    interface PageWriter {
        Optional<Long> write(Supplier<Optional<Long>> page);
    }

    private void signAll(PageWriter pages) {
        var events = 0L;
        for (var last = Optional.of(0L); last.isPresent(); ) {
            var from = last.get();
            last = pages.write(() -> new SealTable(database, signatures).sign(from));
            events = last.orElse(events);
        }
        pages.write(() -> {
            new DeliveryTable(database, signatures).signAll();
            new OutboxTables(database, signatures).signAll();
            database.useTransaction(this::setMark);
            return Optional.empty();
        });
        if (events > 0) {
            LOG.info("signed the store {} as it stood, {} events", store, events);
        }
    }

    private void setMark(Handle transaction) {
        transaction.execute("delete from signing");
        transaction.execute("insert into signing (id, mac) values (1, ?)", signatures.of(MARK));
    }

    private boolean isOurs(String mark) {
        return signatures.fits(mark, MARK);
    }

    private Optional<String> mark() {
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
