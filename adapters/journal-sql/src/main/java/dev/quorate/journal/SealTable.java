package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// The table `seal` and every statement on it, in the SQL that SQLite and PostgreSQL share.
record SealTable(Jdbi database, Signatures signatures) {
    /// Appended to the description of an event.
    static final String FORGED = " was not written by a bot: its signature does not fit";

    private static final int PAGE = 1_000;

    /// Seals an event in the transaction that wrote it. Refuses to write after an event that no bot wrote, because
    /// that would vouch for it.
    ///
    /// - `lastDelivery`: the number of the latest started delivery
    AuditCheckpoint seal(
            Handle transaction, String run, long sequence, String at, String kind, String body, long lastDelivery) {
        var last = last(transaction);
        if (!last.isSigned(signatures)) {
            throw new StoreException(last.where() + FORGED + ", and nothing is written after it");
        }
        var position = last.position() + 1;
        var head = SealedEvent.head(position, last.head(), run, sequence, at, kind, body);
        var latest = Math.max(lastDelivery, last.lastDelivery());
        transaction.execute(
                "insert into seal (position, run_id, sequence, head, heard, mac) values (?, ?, ?, ?, ?, ?)",
                position,
                run,
                sequence,
                head,
                latest,
                Seal.signature(signatures, position, head, latest));
        return new AuditCheckpoint(position, head);
    }

    /// Adds the hash of this run alone to the checkpoint at which its last event was sealed.
    static AuditCheckpoint ended(Handle transaction, String run, AuditCheckpoint sealed) {
        var ofRun = transaction
                .select("select head from seal where run_id = ? order by position", run)
                .mapTo(String.class)
                .reduce("", SealedEvent::ofRun);
        return new AuditCheckpoint(sealed.position(), sealed.head(), ofRun);
    }

    AuditCheckpoint end() {
        var last = database.withHandle(SealTable::last);
        return new AuditCheckpoint(last.position(), last.head());
    }

    static boolean has(Handle handle, AuditCheckpoint event) {
        return event.position() == 0
                || handle.select("select head from seal where position = ?", event.position())
                        .mapTo(String.class)
                        .findOne()
                        .filter(head -> head.startsWith(event.head()))
                        .isPresent();
    }

    private static Seal last(Handle handle) {
        return handle.createQuery("select * from seal order by position desc limit 1")
                .map((row, _) -> Seal.of(row))
                .findOne()
                .orElse(Seal.NONE);
    }

    /// Signs one page of the seals after `position`, trusting the events as they are. Returns the page's last
    /// position, or empty if no seals are left.
    Optional<Long> sign(long position) {
        return database.inTransaction(transaction -> {
            var page = page(transaction, position);
            var rows = transaction.prepareBatch("update seal set mac = :mac where position = :position");
            page.stream()
                    .filter(seal -> !seal.isSigned(signatures))
                    .forEach(seal -> rows.bind(
                                    "mac",
                                    Seal.signature(signatures, seal.position(), seal.head(), seal.lastDelivery()))
                            .bind("position", seal.position())
                            .add());
            if (rows.size() > 0) {
                rows.execute();
            }
            return page.isEmpty()
                    ? Optional.empty()
                    : Optional.of(page.getLast().position());
        });
    }

    private static List<Seal> page(Handle handle, long position) {
        return handle.select("select * from seal where position > ? order by position limit ?", position, PAGE)
                .map((row, _) -> Seal.of(row))
                .list();
    }

    /// Finds and describes the first event after `position` that no bot wrote.
    Watched watch(long position) {
        return database.withHandle(handle -> {
            var last = position;
            for (var page = page(handle, last); !page.isEmpty(); page = page(handle, last)) {
                last = page.getLast().position();
                var forged =
                        page.stream().filter(seal -> !seal.isSigned(signatures)).findFirst();
                if (forged.isPresent()) {
                    return new Watched(last, forged.map(seal -> seal.where() + FORGED + "."));
                }
            }
            return new Watched(last, unsealed(handle).map(event -> event + " was put in beside the record."));
        });
    }

    /// - `to`: the last position that was checked
    record Watched(long to, Optional<String> forged) {}

    List<SealedEvent> of(String run) {
        return database.withHandle(handle -> handle.select(SELECT + " where s.run_id = ? order by s.position", run)
                .map((row, _) -> sealed(row))
                .list());
    }

    /// Returns a test for each sequence number of a run: whether an event is the one that a bot sealed there.
    Map<Long, Predicate<StoredEvent>> signedHeads(String run) {
        return database.withHandle(handle -> {
            var heads = new HashMap<Long, Predicate<StoredEvent>>();
            handle.createQuery("""
                select s.*, coalesce(p.head, '') as previous from seal s
                left join seal p on p.position = s.position - 1 where s.run_id = :run\
                """)
                    .bind("run", run)
                    .map((row, _) -> new Placed(Seal.of(row), row.getString("previous")))
                    .filter(placed -> placed.seal().isSigned(signatures))
                    .forEach(placed -> heads.put(placed.seal().sequence(), placed::isOf));
            return heads;
        });
    }

    private record Placed(Seal seal, String previous) {
        boolean isOf(StoredEvent event) {
            return seal.head()
                    .equals(SealedEvent.head(
                            seal.position(),
                            previous,
                            seal.run(),
                            seal.sequence(),
                            event.at(),
                            event.kind(),
                            event.body()));
        }
    }

    SealedEvent at(long position) {
        return database.withHandle(handle -> handle.select(SELECT + " where s.position = ?", position)
                .map((row, _) -> sealed(row))
                .one());
    }

    /// Returns the page of the record after this position. It reads few columns, by their numbers: with a
    /// million events, reading columns takes most of the time.
    List<ChainLink> after(long position) {
        return database.withHandle(
                handle -> handle.createQuery("""
                    select s.position, s.head, coalesce(
                        s.run_id || '\n' || s.sequence || '\n' || e.at || '\n' || e.kind || '\n' || e.body, ''), %s
                    from seal s left join run_event e on e.run_id = s.run_id and e.sequence = s.sequence
                    where s.position > :position order by s.position limit :most\
                    """.formatted(signatures.isOn() ? "s.heard, s.mac" : "0, ''"))
                        .bind("position", position)
                        .bind("most", PAGE)
                        .map((row, _) -> new ChainLink(
                                row.getLong(1), row.getString(2), row.getString(3), row.getLong(4), row.getString(5)))
                        .list());
    }

    /// Describes an event without a seal, if any. Each seal is known to have its event, so comparing counts is enough.
    Optional<String> unsealed() {
        return database.withHandle(SealTable::unsealed);
    }

    private static Optional<String> unsealed(Handle handle) {
        var allSealed = handle.select("select (select count(*) from run_event) = (select count(*) from seal)")
                .mapTo(Boolean.class)
                .one();
        return allSealed ? Optional.empty() : firstUnsealed(handle);
    }

    private static Optional<String> firstUnsealed(Handle handle) {
        return handle.createQuery("""
            select e.run_id, e.sequence from run_event e
            left join seal s on s.run_id = e.run_id and s.sequence = e.sequence
            where s.position is null order by e.run_id, e.sequence limit 1\
            """)
                .map((row, _) -> "event " + row.getLong("sequence") + " of run " + row.getString("run_id"))
                .findOne();
    }

    /// Describes a run on which the list of runs and the record disagree, if any. The list says which runs exist and
    /// in which order, and no hash covers it.
    Optional<String> misplacedRun() {
        return database.withHandle(handle -> {
            var listed = handle.createQuery("""
                select r.id, coalesce(s.position, 0) as position from run r
                left join seal s on s.run_id = r.id and s.sequence = 1 order by r.number\
                """)
                    .map((row, _) -> new Listed(row.getString("id"), row.getLong("position")))
                    .list();
            return misplaced(listed).or(() -> unlisted(handle));
        });
    }

    private record Listed(String run, long begins) {}

    private static Optional<String> misplaced(List<Listed> runs) {
        var last = 0L;
        for (var run : runs) {
            if (run.begins() <= last) {
                return Optional.of(
                        "run " + run.run() + (run.begins() == 0 ? " has no proposal." : " is out of order."));
            }
            last = run.begins();
        }
        return Optional.empty();
    }

    private static Optional<String> unlisted(Handle handle) {
        return handle.createQuery("""
            select s.run_id from (select distinct run_id from seal) s left join run r on r.id = s.run_id
            where r.id is null order by s.run_id limit 1\
            """).mapTo(String.class).findFirst().map(run -> "run " + run + " is not in it.");
    }

    /// The event or the previous seal may be missing. Their columns are then empty.
    private static final String SELECT = """
        select s.position, coalesce(p.head, '') as previous, s.run_id, s.sequence, coalesce(e.at, '') as at,
            coalesce(e.kind, '') as kind, coalesce(e.body, '') as body, s.head
        from seal s
        left join seal p on p.position = s.position - 1
        left join run_event e on e.run_id = s.run_id and e.sequence = s.sequence\
        """;

    private static SealedEvent sealed(ResultSet row) throws SQLException {
        return new SealedEvent(
                row.getLong("position"),
                row.getString("previous"),
                row.getString("run_id"),
                row.getLong("sequence"),
                row.getString("at"),
                row.getString("kind"),
                row.getString("body"),
                row.getString("head"));
    }
}
