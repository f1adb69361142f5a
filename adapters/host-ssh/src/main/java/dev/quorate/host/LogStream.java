package dev.quorate.host;

import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.LogEnd;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.database.ByteSource;
import dev.quorate.core.database.EtcdDatabase;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reads the output of log-end.sh as it arrives: the database pages that this class requests, one line per log file,
/// an empty line, and the files as one gzip stream. The log's content is not kept.
final class LogStream implements StreamDrainer.Condition {
    private static final int BUFFER = 64 * 1024;

    private boolean begun;
    private final List<WalFile> files = new ArrayList<>();
    private final Questions questions = new Questions();
    private Optional<WalEnd.Reading> reading = Optional.empty();
    private Optional<DatabaseEnd> database = Optional.empty();

    private Optional<WalTail> tail = Optional.empty();

    private final CommittedEntries entries;
    private final V2Entries v2 = new V2Entries();
    private final UnbrokenEntries unbroken = new UnbrokenEntries();
    private final LoggedMembers members = new LoggedMembers();
    private long zeros;

    LogStream() {
        this(CommittedEntries.writes());
    }

    LogStream(CommittedEntries entries) {
        this.entries = entries;
    }

    /// Compares the entry that was searched for with this one.
    Shared has(LogEntry entry) {
        return entries.last(0)
                .map(found -> found.equals(entry) ? Shared.YES : Shared.NO)
                .orElse(Shared.UNKNOWN);
    }

    /// Returns the tail only if the end of the log was found.
    Optional<WalTail> tail() {
        var isLearner = database()
                .filter(stored -> stored.learners().contains(members.own()))
                .isPresent();
        return logEnd().flatMap(_ -> tail).map(found -> isLearner ? found.promoting(members.own()) : found);
    }

    private Optional<LogEnd> logEnd() {
        return reading.flatMap(read -> read instanceof WalEnd.Found(var end) ? Optional.of(end) : Optional.empty());
    }

    /// Whether the member list depends on files of the log that were not sent.
    boolean needsEarlierFiles() {
        return logEnd().flatMap(
                        end -> database.filter(stored -> members.with(stored).needsEarlierEntries(end.commit())))
                .isPresent();
    }

    boolean replaysV2() {
        return v2.areReplayed();
    }

    /// Returns the script's input.
    Questions questions() {
        return questions;
    }

    /// Whether the script ran at all.
    boolean begun() {
        return begun;
    }

    /// Returns empty if the log did not arrive, or only in part.
    Optional<WalEnd.Reading> reading() {
        return reading;
    }

    /// Returns empty if the database is missing or unreadable.
    Optional<DatabaseEnd> database() {
        return database.map(stored -> logEnd().map(end -> stored.logged(entries.last(stored.index()))
                        .reproducible(isReproducible(stored))
                        .withMembers(members.with(stored).membersAtCommit(end.commit())))
                .orElse(stored));
    }

    /// Entries that committing the log will write again count as replaced already.
    private boolean isReproducible(DatabaseEnd stored) {
        return members.hasSnapshot()
                || (unbroken.reach(stored.index())
                        && tail.filter(end -> end.rewritten().isEmpty()).isPresent());
    }

    @Override
    public void from(InputStream stream) throws IOException {
        try {
            read(new CappedLines(stream));
        } finally {
            questions.end();
        }
    }

    private void read(CappedLines lines) throws IOException {
        for (var line = lines.next(); line != null && !(begun && line.isEmpty()); line = lines.next()) {
            if (line.matches("database \\d{1,18}")) {
                database = end(new RemoteFile(Long.parseLong(line.substring("database ".length())), questions, lines));
                questions.end();
            }
            take(line);
        }
        if (!files.isEmpty()) {
            reading = unpack(lines.rest());
        }
    }

    private void take(String line) {
        begun |= line.endsWith("begun");
        members.noteLine(line);
        if (line.startsWith("file ")) {
            WalFile.parse(line.substring("file ".length())).ifPresent(files::add);
        } else if (line.matches("zeros \\d{1,18}")) {
            zeros = Long.parseLong(line.substring("zeros ".length()));
        }
    }

    /// If a page of the database is unreadable, the log on the same disk may still be readable.
    private static Optional<DatabaseEnd> end(ByteSource file) {
        try {
            return EtcdDatabase.readEnd(file) instanceof EtcdDatabase.Found(var end)
                    ? Optional.of(end)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Returns a result only for a complete stream, because a truncated one would look like a torn log.
    private Optional<WalEnd.Reading> unpack(InputStream packed) throws IOException {
        try {
            // Not closed, because that would close the channel's stream before the rest of it is read.
            var sent = new BufferedInputStream(new GZIPInputStream(packed, BUFFER), BUFFER);
            var log = new ZeroPadded(sent, zeros);
            var found = WalEnd.read(log, files, end -> tail = Optional.of(end), record -> {
                entries.note(record);
                v2.note(record);
                unbroken.note(record);
                members.note(record);
            });
            var more = log.transferTo(OutputStream.nullOutputStream());
            return found instanceof WalEnd.Found && more > 0 ? Optional.empty() : Optional.of(found);
        } catch (EOFException | ZipException e) {
            return Optional.empty();
        }
    }
}
