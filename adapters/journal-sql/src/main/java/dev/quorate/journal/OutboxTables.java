package dev.quorate.journal;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tables of outbox entries and metadata and every statement on them, in the SQL that SQLite and PostgreSQL
/// share.
final class OutboxTables {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxTables.class);

    /// Entry numbers count milliseconds from here. People see them, and a late start keeps them short.
    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    private final Jdbi database;
    private final Signatures signatures;
    private final StrictJson<Notice> json = new StrictJson<>(Notice.class, "the notice");

    OutboxTables(Jdbi database, Signatures signatures) {
        this.database = database;
        this.signatures = signatures;
    }

    private record Row(String chat, long number, String at, String room, String thread, String body) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(
                    row.getString("chat"),
                    row.getLong("number"),
                    row.getString("at"),
                    row.getString("room"),
                    row.getString("thread"),
                    row.getString("body"));
        }

        String signature(Signatures signatures) {
            return signatures.of("letter", chat, number, at, room, thread, body);
        }
    }

    void put(Instant at, List<Outgoing> outgoing) {
        database.useTransaction(transaction -> insert(transaction, at, outgoing));
    }

    /// Runs in the caller's transaction. The counter's row is the lock that keeps numbers in order.
    void insert(Handle transaction, Instant at, List<Outgoing> outgoing) {
        if (outgoing.isEmpty()) {
            return;
        }
        var number = taken(transaction, at, outgoing.size());
        var rows = transaction.prepareBatch("""
            insert into letter (chat, number, at, room, thread, body, mac)
            values (:chat, :number, :at, :room, :thread, :body, :mac)\
            """);
        for (var one : outgoing) {
            number++;
            var row = new Row(
                    one.place().chat(),
                    number,
                    at.toString(),
                    one.place().room(),
                    one.place().thread(),
                    json.write(where(number), one.notice()));
            rows.bind("chat", row.chat())
                    .bind("number", row.number())
                    .bind("at", row.at())
                    .bind("room", row.room())
                    .bind("thread", row.thread())
                    .bind("body", row.body())
                    .bind("mac", row.signature(signatures))
                    .add();
        }
        rows.execute();
    }

    /// Reserves `count` numbers and returns the one before the first. Chats recognize a message by its entry
    /// number, but the counter can go back when a lagging replica takes over or a backup is restored. So numbers
    /// keep up with the time, which only moves forward.
    private static long taken(Handle transaction, Instant at, int count) {
        transaction
                .createUpdate("""
                    update letter_count set last = case when last < :time then :time else last end + :count
                    where id = 1\
                    """)
                .bind("time", millis(at))
                .bind("count", count)
                .execute();
        return transaction
                        .createQuery("select last from letter_count where id = 1")
                        .mapTo(Long.class)
                        .one()
                - count;
    }

    static long millis(Instant at) {
        return Duration.between(BEGINNING, at).toMillis();
    }

    List<OutboxEntry> waiting(String chat, long number, int atMost) {
        return database.withHandle(handle -> handle.createQuery("""
            select chat, number, at, room, thread, body, mac from letter
            where chat = :chat and number > :number order by number limit :most\
            """)
                .bind("chat", chat)
                .bind("number", number)
                .bind("most", atMost)
                .map((row, _) -> entry(row))
                .list());
    }

    /// Reads no entry's body.
    Undelivered undelivered(String chat) {
        return database.withHandle(handle -> handle.select(
                        "select count(*), min(number), min(at) from letter where chat = ?", chat)
                .map((row, _) -> new Undelivered(
                        row.getLong(1),
                        row.getLong(1) == 0 ? Optional.empty() : Optional.of(time(row.getLong(2), row.getString(3)))))
                .one());
    }

    private OutboxEntry entry(ResultSet result) throws SQLException {
        var row = Row.of(result);
        var notice = notice(row, signatures.same(result.getString("mac"), row.signature(signatures)));
        var place = new Place(row.room(), row.thread());
        return new OutboxEntry(row.number(), time(row.number(), row.at()), new Outgoing(place, notice));
    }

    /// Returns an error notice for an entry from a newer version or one that no bot wrote. Throwing here would block
    /// all later entries forever.
    private Notice notice(Row row, boolean isSigned) {
        try {
            var notice = json.read(where(row.number()), row.body());
            if (!isSigned) {
                throw new StoreException(where(row.number()) + SealTable.FORGED);
            }
            return notice;
        } catch (StoreException e) {
            LOG.warn("told as one that cannot be shown", e);
            return new Notice.Broken(
                    "",
                    "I cannot show what belongs here: " + e.getMessage()
                            + ". Whatever a run did is on record: `quorate record show RUN`.");
        }
    }

    void delivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        database.useTransaction(transaction -> {
            if (!numbers.isEmpty()) {
                var rows = transaction.prepareBatch("delete from letter where chat = :chat and number = :number");
                numbers.forEach(
                        number -> rows.bind("chat", chat).bind("number", number).add());
                rows.execute();
            }
            metadata.forEach((name, word) -> remember(transaction, chat, name, word));
        });
    }

    void keepNewest(String chat, int atMost) {
        database.useHandle(handle ->
                handle.createUpdate("""
                    delete from letter where chat = :chat and number <= (
                        select number from letter where chat = :chat order by number desc limit 1 offset :most)\
                    """).bind("chat", chat).bind("most", atMost).execute());
    }

    private void remember(Handle transaction, String chat, String name, String word) {
        transaction.execute("""
            insert into memo (chat, name, word, mac) values (?, ?, ?, ?)
            on conflict (chat, name) do update set word = excluded.word, mac = excluded.mac\
            """, chat, name, word, signatures.of("memo", chat, name, word));
    }

    /// Ignores a metadata value that no bot wrote.
    Optional<String> metadata(String chat, String name) {
        return database.withHandle(
                handle -> handle.select("select word, mac from memo where chat = ? and name = ?", chat, name)
                        .map((row, _) -> new MetadataRow(row.getString("word"), row.getString("mac")))
                        .findOne()
                        .filter(stored -> signatures.fits(stored.mac(), "memo", chat, name, stored.word()))
                        .map(MetadataRow::word));
    }

    private record MetadataRow(String word, String mac) {}

    /// Signs all existing entries and metadata as they are.
    void signAll() {
        database.useTransaction(transaction -> {
            var entries =
                    transaction.prepareBatch("update letter set mac = :mac where chat = :chat and number = :number");
            transaction
                    .createQuery("select * from letter")
                    .map((row, _) -> Row.of(row))
                    .forEach(row -> entries.bind("mac", row.signature(signatures))
                            .bind("chat", row.chat())
                            .bind("number", row.number())
                            .add());
            if (entries.size() > 0) {
                entries.execute();
            }
            transaction
                    .createQuery("select chat, name, word from memo")
                    .map((row, _) -> List.of(row.getString("chat"), row.getString("name"), row.getString("word")))
                    .list()
                    .forEach(stored -> remember(transaction, stored.get(0), stored.get(1), stored.get(2)));
        });
    }

    private static String where(long number) {
        return "outbox entry " + number;
    }

    private static Instant time(long number, String at) {
        try {
            return Instant.parse(at);
        } catch (DateTimeException e) {
            throw new StoreException(where(number) + " cannot be believed: the field at does not hold a time", e);
        }
    }
}
