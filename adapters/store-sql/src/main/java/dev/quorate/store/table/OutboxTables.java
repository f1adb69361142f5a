package dev.quorate.store.table;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Utc;
import dev.quorate.store.json.StrictJson;
import dev.quorate.store.upgrade.EntryUpgrades;
import dev.quorate.store.upgrade.EntryUpgrades.EntryUpgrade;
import dev.quorate.store.upgrade.JsonUpgrades;
import java.sql.ResultSet;
import java.sql.SQLException;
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
public final class OutboxTables {
    /// The name under which summaries share the table `memo`. No chat has it.
    public static final String SUMMARY_OWNER = "summary";

    private static final Logger LOG = LoggerFactory.getLogger(OutboxTables.class);

    /// Entry numbers count milliseconds from here. People see them, and a late start keeps them short.
    private static final Instant NUMBERING_EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private final Jdbi database;
    private final RowSigner signatures;
    private final StrictJson<Notice> json = new StrictJson<>(JsonUpgrades.MAPPER, Notice.class, "the notice");

    public OutboxTables(Jdbi database, RowSigner signatures) {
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

        String sign(RowSigner signatures) {
            return signatures.sign("letter", chat, number, at, room, thread, body);
        }
    }

    public void enqueue(Instant at, List<Outgoing> outgoing) {
        database.useTransaction(transaction -> insert(transaction, at, outgoing));
    }

    /// Runs in the caller's transaction. The counter's row is the lock that keeps numbers in order.
    void insert(Handle transaction, Instant at, List<Outgoing> outgoing) {
        if (outgoing.isEmpty()) {
            return;
        }
        var number = reserveNumbers(transaction, at, outgoing.size());
        var rows = transaction.prepareBatch(
                "insert into letter (chat, number, at, room, thread, body, mac) values (?, ?, ?, ?, ?, ?, ?)");
        for (var one : outgoing) {
            number++;
            var place = one.place();
            var body = json.write(describeEntry(number), one.notice());
            var row = new Row(place.chat(), number, at.toString(), place.room(), place.thread(), body);
            rows.add(row.chat(), row.number(), row.at(), row.room(), row.thread(), row.body(), row.sign(signatures));
        }
        rows.execute();
    }

    /// Reserves `count` numbers and returns the one before the first. Chats recognize a message by its entry
    /// number, but the counter can go back when a lagging replica takes over or a backup is restored. So numbers
    /// keep up with the time, which only moves forward.
    private static long reserveNumbers(Handle transaction, Instant at, int count) {
        transaction
                .createUpdate("""
                    update letter_count set last = case when last < :time then :time else last end + :count
                    where id = 1\
                    """)
                .bind("time", toEntryNumber(at))
                .bind("count", count)
                .execute();
        var last = transaction.createQuery("select last from letter_count where id = 1");
        return last.mapTo(Long.class).one() - count;
    }

    static long toEntryNumber(Instant at) {
        return Duration.between(NUMBERING_EPOCH, at).toMillis();
    }

    public List<OutboxEntry> listWaiting(String chat, long number, int atMost) {
        return database.withHandle(handle -> handle.createQuery("""
            select chat, number, at, room, thread, body, mac from letter
            where chat = :chat and number > :number order by number limit :most\
            """)
                .bind("chat", chat)
                .bind("number", number)
                .bind("most", atMost)
                .map((row, _) -> toEntry(row))
                .list());
    }

    /// Reads no entry's body.
    public OutboxBacklog countUndelivered(String chat) {
        var query = "select count(*), min(number), min(at) from letter where chat = ?";
        return database.withHandle(handle ->
                handle.select(query, chat).map((row, _) -> toBacklog(row)).one());
    }

    private static OutboxBacklog toBacklog(ResultSet row) throws SQLException {
        var count = row.getLong(1);
        return new OutboxBacklog(
                count, count == 0 ? Optional.empty() : Optional.of(parseTime(row.getLong(2), row.getString(3))));
    }

    private OutboxEntry toEntry(ResultSet result) throws SQLException {
        var row = Row.of(result);
        var notice = readNotice(row, signatures.matches(result.getString("mac"), row.sign(signatures)));
        var place = new Place(row.room(), row.thread());
        var at = parseTime(row.number(), row.at());
        return new OutboxEntry(
                row.number(),
                at,
                new Outgoing(place, JsonUpgrades.completeNotice(notice, row.body(), row.number(), at)));
    }

    /// Returns an error notice for an entry from a newer version or one that no bot wrote. Throwing here would block
    /// all later entries forever.
    private Notice readNotice(Row row, boolean isSigned) {
        try {
            var notice = json.read(describeEntry(row.number()), row.body());
            if (!isSigned) {
                throw new StoreException(describeEntry(row.number()) + SealTable.FORGED_SUFFIX);
            }
            return notice;
        } catch (StoreException e) {
            LOG.warn("a notice cannot be read, so a placeholder is sent", e);
            return new Notice.Broken(
                    "",
                    "I cannot show this message: " + e.getMessage()
                            + ". The audit record shows everything that a run did: `quorate record show RUN`.");
        }
    }

    public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        database.useTransaction(transaction -> {
            if (!numbers.isEmpty()) {
                var rows = transaction.prepareBatch("delete from letter where chat = ? and number = ?");
                numbers.forEach(number -> rows.add(chat, number));
                rows.execute();
            }
            metadata.forEach((name, word) -> saveMetadata(transaction, chat, name, word));
        });
    }

    public void deleteAllButNewest(String chat, int atMost) {
        database.useHandle(handle ->
                handle.createUpdate("""
                    delete from letter where chat = :chat and number <= (
                        select number from letter where chat = :chat order by number desc limit 1 offset :most)\
                    """).bind("chat", chat).bind("most", atMost).execute());
    }

    private void saveMetadata(Handle transaction, String chat, String name, String word) {
        transaction.execute("""
            insert into memo (chat, name, word, mac) values (?, ?, ?, ?)
            on conflict (chat, name) do update set word = excluded.word, mac = excluded.mac\
            """, chat, name, word, signatures.sign("memo", chat, name, word));
    }

    /// Ignores a metadata value that no bot wrote.
    public Optional<String> findMetadata(String chat, String name) {
        return database.withHandle(handle -> handle.select("select * from memo where chat = ? and name = ?", chat, name)
                .map((row, _) -> MetadataRow.of(row))
                .findOne()
                .filter(stored -> stored.isSigned(signatures))
                .map(MetadataRow::word));
    }

    private record MetadataRow(String chat, String name, String word, String mac) {
        static MetadataRow of(ResultSet row) throws SQLException {
            return new MetadataRow(
                    row.getString("chat"), row.getString("name"), row.getString("word"), row.getString("mac"));
        }

        boolean isSigned(RowSigner signatures) {
            return signatures.verify(mac, "memo", chat, name, word);
        }
    }

    /// Signs all existing entries and metadata as they are. Summaries are made again instead, from verified events.
    void signAll() {
        database.useTransaction(transaction -> {
            var entries = transaction.prepareBatch("update letter set mac = ? where chat = ? and number = ?");
            var rows = transaction.createQuery("select * from letter").map((row, _) -> Row.of(row));
            rows.forEach(row -> entries.add(row.sign(signatures), row.chat(), row.number()));
            if (entries.size() > 0) {
                entries.execute();
            }
            transaction
                    .select("select * from memo where chat <> ?", SUMMARY_OWNER)
                    .map((row, _) -> MetadataRow.of(row))
                    .list()
                    .forEach(stored -> saveMetadata(transaction, stored.chat(), stored.name(), stored.word()));
        });
    }

    /// Rewrites entries in today's form. One that no bot wrote stays as it is, because the new signature would vouch
    /// for it.
    public void upgradeEntries() {
        database.useTransaction(
                transaction -> EntryUpgrades.ALL.forEach(upgrade -> upgradeMetadata(transaction, upgrade)));
    }

    private void upgradeMetadata(Handle transaction, EntryUpgrade upgrade) {
        var query = "select * from memo where substr(name, 1, ?) = ?";
        var rows = transaction.select(query, upgrade.prefix().length(), upgrade.prefix());
        for (var row : rows.map((found, _) -> MetadataRow.of(found)).list()) {
            var word = row.isSigned(signatures) ? upgrade.change().apply(row.word()) : Optional.of(row.word());
            if (word.isEmpty()) {
                transaction.execute("delete from memo where chat = ? and name = ?", row.chat(), row.name());
            } else if (!word.get().equals(row.word())) {
                saveMetadata(transaction, row.chat(), row.name(), word.get());
            }
        }
    }

    private static String describeEntry(long number) {
        return "outbox entry " + number;
    }

    private static Instant parseTime(long number, String at) {
        return Utc.parse(at)
                .orElseThrow(() -> new StoreException(
                        describeEntry(number) + " cannot be trusted: the field at does not hold a time"));
    }
}
