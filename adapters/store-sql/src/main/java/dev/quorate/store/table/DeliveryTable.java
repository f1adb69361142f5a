package dev.quorate.store.table;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.Inbox.UnfinishedMessage;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// The table of deliveries and every statement on it, in the SQL that SQLite and PostgreSQL share.
///
/// Only rows that a bot wrote count, and each takes effect once. This class remembers what this bot has
/// started. The record covers earlier bots: each event names the latest delivery started before it.
public final class DeliveryTable {
    private final Jdbi database;
    private final RowSigner signatures;
    private final StartedDeliveries startedDeliveries = new StartedDeliveries();
    /// Rows that no bot wrote and that have not been reported yet.
    private final Map<Long, DeliveryRow> unreportedForgeries = new ConcurrentSkipListMap<>();
    /// The number of the latest delivery that an earlier bot started.
    private volatile long startedByEarlierBot;

    public DeliveryTable(Jdbi database, RowSigner signatures) {
        this.database = database;
        this.signatures = signatures;
    }

    public boolean insertIfNew(IncomingMessage incoming, Instant at) {
        return database.inTransaction(transaction ->
                insert(transaction, DeliveryRow.of(incoming, nextNumber(transaction, at), at.toEpochMilli())) == 1);
    }

    /// Numbers keep up with the time, so that none is reused after all older rows are deleted.
    private static long nextNumber(Handle transaction, Instant at) {
        var last = transaction
                .createQuery("select coalesce(max(number), 0) from delivery")
                .mapTo(Long.class)
                .one();
        return Math.max(last + 1, OutboxTables.toEntryNumber(at));
    }

    private int insert(Handle transaction, DeliveryRow row) {
        return transaction
                .createUpdate("""
                    insert into delivery (chat, id, number, kept_millis, stage, account_chat, account_id, room,
                        thread, manner, said, mac)
                    values (:chat, :id, :number, :kept, 'kept', :accountChat, :accountId, :room, :thread, :manner,
                        :said, :signature)
                    on conflict (chat, id) do nothing\
                    """)
                .bindMethods(row)
                .bind("signature", row.sign(signatures))
                .execute();
    }

    /// The caller must call `rememberStarted` after it commits this change.
    public Optional<DeliveryRow> markStarted(IncomingMessage incoming) {
        return database.inTransaction(transaction -> {
            var row = transaction
                    .createQuery("select * from delivery where chat = :chat and id = :id and stage = 'kept'")
                    .bind("chat", incoming.place().chat())
                    .bind("id", incoming.delivery().orElseThrow())
                    .map((found, _) -> DeliveryRow.of(found))
                    .findOne()
                    .filter(this::mayBeStarted);
            row.ifPresent(_ -> setStage(transaction, incoming, "begun"));
            return row;
        });
    }

    public void rememberStarted(DeliveryRow row) {
        startedDeliveries.add(row);
    }

    public boolean markDone(IncomingMessage incoming) {
        return database.inTransaction(transaction -> setStage(transaction, incoming, "done"));
    }

    private static boolean setStage(Handle transaction, IncomingMessage incoming, String stage) {
        var chat = incoming.place().chat();
        var id = incoming.delivery().orElseThrow();
        return transaction.execute("update delivery set stage = ? where chat = ? and id = ?", stage, chat, id) == 1;
    }

    public List<IncomingMessage> listPending() {
        return database.withHandle(
                handle -> handle.select("select * from delivery where stage = 'kept' order by number")
                        .map((row, _) -> DeliveryRow.of(row))
                        .filter(this::mayBeStarted)
                        .map(DeliveryRow::toIncoming)
                        .list());
    }

    public List<UnfinishedMessage> listUnfinished(Instant now) {
        startedByEarlierBot = readLastStartedNumber();
        return database.inTransaction(transaction -> {
            transaction.execute(
                    "update delivery set stage = 'done' where stage in ('kept', 'begun') and kept_millis < ?",
                    now.minus(Inbox.DELIVERY_RETENTION).toEpochMilli());
            return transaction
                    .createQuery("select * from delivery where stage in ('kept', 'begun') order by number")
                    .map((row, _) -> new StagedRow(DeliveryRow.of(row), row.getString("stage")))
                    .filter(staged -> isSigned(staged.row()))
                    .map(staged -> new UnfinishedMessage(
                            staged.row().toIncoming(),
                            staged.stage().equals("begun") || staged.row().number() <= startedByEarlierBot))
                    .list();
        });
    }

    private record StagedRow(DeliveryRow row, String stage) {}

    /// Returns the number of the latest started delivery, to be stored with the next event.
    public long lastStartedNumber() {
        return Math.max(startedByEarlierBot, startedDeliveries.highestNumber());
    }

    private long readLastStartedNumber() {
        var query = "select heard from seal order by position desc limit 1";
        return database.withHandle(
                        handle -> handle.createQuery(query).mapTo(Long.class).findOne())
                .orElse(0L);
    }

    private boolean mayBeStarted(DeliveryRow row) {
        return isSigned(row) && row.number() > startedByEarlierBot && !startedDeliveries.contains(row);
    }

    private boolean isSigned(DeliveryRow row) {
        var isSigned = row.isSigned(signatures);
        if (!isSigned) {
            unreportedForgeries.put(row.number(), row);
        }
        return isSigned;
    }

    /// Marks the forged rows found since the last call as `forged`, and returns one sentence for each.
    public List<String> reportForged() {
        var told = new ArrayList<String>();
        unreportedForgeries.forEach((number, row) -> {
            database.useHandle(handle -> handle.execute(
                    "update delivery set stage = 'forged' where number = ? and mac = ?", number, row.mac()));
            unreportedForgeries.remove(number);
            told.add("The delivery " + TextEscaper.escapeLine(row.id()) + ", which claims that "
                    + TextEscaper.escapeLine(row.accountChat())
                    + ":" + TextEscaper.escapeLine(row.accountId()) + " said something in "
                    + TextEscaper.escapeLine(row.room())
                    + ", was not written by a bot that has my key.");
        });
        return told;
    }

    public boolean hasForged() {
        return !unreportedForgeries.isEmpty();
    }

    /// Signs all existing rows as they are.
    void signAll() {
        database.useTransaction(transaction -> transaction
                .createQuery("select * from delivery")
                .map((row, _) -> DeliveryRow.of(row))
                .list()
                .forEach(row -> transaction.execute(
                        "update delivery set mac = ? where number = ?", row.sign(signatures), row.number())));
    }

    /// The last row stays, because a clock that was ahead has left its number ahead of the time.
    public void deleteExpired(Instant now) {
        database.useHandle(handle -> handle.execute(
                "delete from delivery where kept_millis < ? and number < (select max(number) from delivery)",
                now.minus(Inbox.DELIVERY_RETENTION).toEpochMilli()));
    }
}
