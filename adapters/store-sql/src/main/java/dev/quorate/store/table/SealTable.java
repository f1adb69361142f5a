package dev.quorate.store.table;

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
public record SealTable(Jdbi database, RowSigner signatures) {
    /// Appended to the description of an event.
    static final String FORGED_SUFFIX = " was not written by a bot: its signature is not valid";

    private static final int PAGE_SIZE = 1_000;

    /// Seals an event in the transaction that wrote it. Refuses to write after an event that no bot wrote, because
    /// that would vouch for it.
    ///
    /// - `lastDelivery`: the number of the latest started delivery
    AuditCheckpoint sealEvent(
            Handle transaction, String run, long sequence, String at, String kind, String body, long lastDelivery) {
        var last = readLastSeal(transaction);
        if (!last.isSigned(signatures)) {
            throw new StoreException(last.describe() + FORGED_SUFFIX + ", and nothing is written after it");
        }
        var position = last.position() + 1;
        var head = SealedEvent.computeChainHash(position, last.head(), run, sequence, at, kind, body);
        var latest = Math.max(lastDelivery, last.lastDelivery());
        var mac = EventSeal.Origin.WRITTEN.sign(signatures, position, head, latest);
        var insert = "insert into seal (position, run_id, sequence, head, heard, mac) values (?, ?, ?, ?, ?, ?)";
        transaction.execute(insert, position, run, sequence, head, latest, mac);
        return new AuditCheckpoint(position, head, "");
    }

    /// Adds the hash of this run alone to the checkpoint at which its last event was sealed.
    static AuditCheckpoint addRunHash(Handle transaction, String run, AuditCheckpoint sealed) {
        var ofRun = transaction
                .select("select head from seal where run_id = ? order by position", run)
                .mapTo(String.class)
                .reduce("", SealedEvent::extendRunHash);
        return new AuditCheckpoint(sealed.position(), sealed.head(), ofRun);
    }

    public AuditCheckpoint lastCheckpoint() {
        var last = database.withHandle(SealTable::readLastSeal);
        return new AuditCheckpoint(last.position(), last.head(), "");
    }

    /// Returns the last event up to this position.
    AuditCheckpoint findCheckpointUpTo(long position) {
        var query = "select position, head from seal where position <= ? order by position desc limit 1";
        return database.withHandle(handle -> handle.select(query, position)
                .map((row, _) -> new AuditCheckpoint(row.getLong("position"), row.getString("head"), ""))
                .findOne()
                .orElse(AuditCheckpoint.EMPTY));
    }

    /// Whether there are as many seals and as many events as the last position says.
    boolean hasEveryPosition() {
        var query = "select (select count(*) from seal) = last and (select count(*) from run_event) = last"
                + " from (select coalesce(max(position), 0) as last from seal) s";
        return database.withHandle(
                handle -> handle.select(query).mapTo(Boolean.class).one());
    }

    public static boolean contains(Handle handle, AuditCheckpoint event) {
        return event.position() == 0
                || handle.select("select head from seal where position = ?", event.position())
                        .mapTo(String.class)
                        .findOne()
                        .filter(head -> head.startsWith(event.head()))
                        .isPresent();
    }

    private static EventSeal readLastSeal(Handle handle) {
        return handle.createQuery("select * from seal order by position desc limit 1")
                .map((row, _) -> EventSeal.of(row))
                .findOne()
                .orElse(EventSeal.NONE);
    }

    /// Signs all seals as found, each from the same read that compares it with its event. Otherwise whoever can write
    /// the database could show one event during the signing, and put another in its place afterwards.
    void signAllAsFound() {
        var end = AuditCheckpoint.EMPTY;
        var counts = new HashMap<String, Long>();
        for (var page = readLinksAfter(0); !page.isEmpty(); page = readLinksAfter(end.position())) {
            for (var link : page) {
                if (!link.follows(end) || !link.isNextOfItsRun(counts)) {
                    throw new StoreException("I signed nothing: somebody has changed the audit record at position "
                            + link.position() + ". Check who can write to the database, and restore a backup");
                }
                end = link.checkpoint();
            }
            storeFoundSignatures(page);
        }
    }

    private void storeFoundSignatures(List<HashChainLink> page) {
        database.useHandle(handle -> {
            var rows = handle.prepareBatch("update seal set mac = ? where position = ?");
            page.stream()
                    .filter(link -> !link.isSigned(signatures))
                    .forEach(link -> rows.add(
                            EventSeal.Origin.FOUND.sign(signatures, link.position(), link.head(), link.lastDelivery()),
                            link.position()));
            if (rows.size() > 0) {
                rows.execute();
            }
        });
    }

    /// Signs one page of the seals after `position`, trusting the events as they are. Returns the page's last
    /// position, or empty if no seals are left.
    Optional<Long> signPage(long position) {
        return database.inTransaction(transaction -> {
            var page = readPage(transaction, position);
            var rows = transaction.prepareBatch("update seal set mac = :mac where position = :position");
            for (var seal : page) {
                if (!seal.isSigned(signatures)) {
                    var mac = EventSeal.Origin.WRITTEN.sign(
                            signatures, seal.position(), seal.head(), seal.lastDelivery());
                    rows.bind("mac", mac).bind("position", seal.position()).add();
                }
            }
            if (rows.size() > 0) {
                rows.execute();
            }
            return page.isEmpty()
                    ? Optional.empty()
                    : Optional.of(page.getLast().position());
        });
    }

    private static List<EventSeal> readPage(Handle handle, long position) {
        return handle.select("select * from seal where position > ? order by position limit ?", position, PAGE_SIZE)
                .map((row, _) -> EventSeal.of(row))
                .list();
    }

    /// Finds and describes the first event after `position` that no bot wrote.
    public ForgeryScan findForgedAfter(long position) {
        return database.withHandle(handle -> {
            var last = position;
            for (var page = readPage(handle, last); !page.isEmpty(); page = readPage(handle, last)) {
                last = page.getLast().position();
                var forged =
                        page.stream().filter(seal -> !seal.isSigned(signatures)).findFirst();
                if (forged.isPresent()) {
                    return new ForgeryScan(last, forged.map(seal -> seal.describe() + FORGED_SUFFIX + "."));
                }
            }
            return new ForgeryScan(
                    last,
                    findUnsealed(handle).map(event -> event + " was added outside the audit record's hash chain."));
        });
    }

    /// - `to`: the last position that was checked
    public record ForgeryScan(long to, Optional<String> forged) {}

    public List<SealedEvent> listSealedEvents(String run) {
        return database.withHandle(
                handle -> handle.select(SELECT_EVENTS + " where s.run_id = ? order by s.position", run)
                        .map((row, _) -> toSealedEvent(row))
                        .list());
    }

    /// Returns a test for each sequence number of a run: whether an event is the one that a bot sealed there.
    ///
    /// - `mustBeWritten`: the sequence number of an event that fails its test if it was only signed as found, or 0
    Map<Long, Predicate<StoredEvent>> readEventChecks(String run, long mustBeWritten) {
        return database.withHandle(handle -> {
            var heads = new HashMap<Long, Predicate<StoredEvent>>();
            handle.createQuery("""
                select s.*, coalesce(p.head, '') as previous from seal s
                left join seal p on p.position = s.position - 1 where s.run_id = :run\
                """)
                    .bind("run", run)
                    .map((row, _) -> new LinkedSeal(EventSeal.of(row), row.getString("previous")))
                    .filter(linkedSeal -> linkedSeal.seal().sequence() == mustBeWritten
                            ? linkedSeal.seal().isSignedAs(EventSeal.Origin.WRITTEN, signatures)
                            : linkedSeal.seal().isSigned(signatures))
                    .forEach(linkedSeal -> heads.put(linkedSeal.seal().sequence(), linkedSeal::matchesEvent));
            return heads;
        });
    }

    private record LinkedSeal(EventSeal seal, String previous) {
        boolean matchesEvent(StoredEvent event) {
            var head = SealedEvent.computeChainHash(
                    seal.position(), previous, seal.run(), seal.sequence(), event.at(), event.kind(), event.body());
            return seal.head().equals(head);
        }
    }

    SealedEvent readEventAt(long position) {
        return database.withHandle(handle -> handle.select(SELECT_EVENTS + " where s.position = ?", position)
                .map((row, _) -> toSealedEvent(row))
                .one());
    }

    /// Returns the page of the record after this position. It reads few columns, by their numbers: with a
    /// million events, reading columns takes most of the time.
    List<HashChainLink> readLinksAfter(long position) {
        return database.withHandle(
                handle -> handle.createQuery("""
                    select s.position, s.head, coalesce(
                        s.run_id || '\n' || s.sequence || '\n' || e.at || '\n' || e.kind || '\n' || e.body, ''), %s
                    from seal s left join run_event e on e.run_id = s.run_id and e.sequence = s.sequence
                    where s.position > :position order by s.position limit :most\
                    """.formatted(signatures.hasKey() ? "s.heard, s.mac" : "0, ''"))
                        .bind("position", position)
                        .bind("most", PAGE_SIZE)
                        .map((row, _) -> new HashChainLink(
                                row.getLong(1), row.getString(2), row.getString(3), row.getLong(4), row.getString(5)))
                        .list());
    }

    /// Describes an event without a seal, if any. Each seal is known to have its event, so comparing counts is enough.
    Optional<String> findUnsealed() {
        return database.withHandle(SealTable::findUnsealed);
    }

    private static Optional<String> findUnsealed(Handle handle) {
        var allSealed = handle.select("select (select count(*) from run_event) = (select count(*) from seal)")
                .mapTo(Boolean.class)
                .one();
        return allSealed ? Optional.empty() : findFirstUnsealed(handle);
    }

    private static Optional<String> findFirstUnsealed(Handle handle) {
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
    Optional<String> findMisplacedRun() {
        return database.withHandle(handle -> {
            var listed = handle.createQuery("""
                select r.id, coalesce(s.position, 0) as position from run r
                left join seal s on s.run_id = r.id and s.sequence = 1 order by r.number\
                """)
                    .map((row, _) -> new ListedRun(row.getString("id"), row.getLong("position")))
                    .list();
            return findOutOfOrder(listed).or(() -> findUnlistedRun(handle));
        });
    }

    private record ListedRun(String run, long begins) {}

    private static Optional<String> findOutOfOrder(List<ListedRun> runs) {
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

    private static Optional<String> findUnlistedRun(Handle handle) {
        return handle.createQuery("""
            select s.run_id from (select distinct run_id from seal) s left join run r on r.id = s.run_id
            where r.id is null order by s.run_id limit 1\
            """).mapTo(String.class).findFirst().map(run -> "run " + run + " is not in it.");
    }

    /// The event or the previous seal may be missing. Their columns are then empty.
    private static final String SELECT_EVENTS = """
        select s.position, coalesce(p.head, '') as previous, s.run_id, s.sequence, coalesce(e.at, '') as at,
            coalesce(e.kind, '') as kind, coalesce(e.body, '') as body, s.head
        from seal s
        left join seal p on p.position = s.position - 1
        left join run_event e on e.run_id = s.run_id and e.sequence = s.sequence\
        """;

    private static SealedEvent toSealedEvent(ResultSet row) throws SQLException {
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
