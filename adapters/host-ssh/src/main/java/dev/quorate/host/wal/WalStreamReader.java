package dev.quorate.host.wal;

import com.google.common.collect.Iterables;
import com.google.common.io.ByteStreams;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.database.ByteSource;
import dev.quorate.core.database.EtcdDatabase;
import dev.quorate.host.script.ScriptLineReader;
import dev.quorate.host.script.ScriptRequests;
import dev.quorate.host.ssh.StreamDrainer;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reads the output of log-end.sh as it arrives: the database pages that this class requests, one line per log file,
/// an empty line, and the files as one gzip stream. The log's content is not kept.
public final class WalStreamReader implements StreamDrainer.PrefixReader {
    private static final int BUFFER_BYTES = 64 * 1024;

    private boolean hasStarted;
    private final List<WalFile> files = new ArrayList<>();
    private final ScriptRequests requests = new ScriptRequests();
    private Optional<WalEnd.Result> walResult = Optional.empty();
    private Optional<DatabaseEnd> database = Optional.empty();

    private Optional<WalCommitBuilder> commitBuilder = Optional.empty();

    private final CommittedEntryFinder entries;
    private final V2RequestFinder v2 = new V2RequestFinder();
    private final WalGapFinder gapFinder = new WalGapFinder();
    private final WalMemberCollector members = new WalMemberCollector();
    private long trailingZeros;
    private Optional<String> stamp = Optional.empty();

    public WalStreamReader() {
        this(CommittedEntryFinder.forWrites());
    }

    WalStreamReader(CommittedEntryFinder entries) {
        this.entries = entries;
    }

    /// Compares the entry that was searched for with this one.
    Shared compareEntry(LogEntry entry) {
        return entries.findLast(0)
                .map(found -> found.equals(entry) ? Shared.YES : Shared.NO)
                .orElse(Shared.UNKNOWN);
    }

    /// Returns the tail only if the end of the log was found.
    Optional<WalCommitBuilder> commitBuilder() {
        var isLearner = database()
                .filter(stored -> stored.learners().contains(members.owner().member()))
                .isPresent();
        return walEnd().flatMap(_ -> commitBuilder)
                .map(found -> isLearner ? found.withPromotion(members.owner().member()) : found);
    }

    private Optional<LogEnd> walEnd() {
        return walResult.flatMap(read -> read instanceof WalEnd.Found(var end) ? Optional.of(end) : Optional.empty());
    }

    /// Whether the member list depends on files of the log that were not sent.
    boolean needsEarlierFiles() {
        return walEnd().flatMap(end ->
                        database.filter(stored -> members.toMembership(stored).needsEarlierEntries(end.commit())))
                .isPresent();
    }

    boolean replaysV2() {
        return v2.wouldBeReplayed();
    }

    /// Empty if the files show nothing that the database does not.
    Optional<V2Writes> v2Writes() {
        var isWhole = walEnd().isPresent() && members.hasAllSinceSnapshot();
        var found = v2.toWrites(isWhole, database.isPresent(), members.hasSnapshot());
        // A damaged log is no reason to doubt an empty database.
        var isDoubtful =
                database.isPresent() && walEnd().filter(end -> end.index() > 0).isPresent();
        return switch (found.presence()) {
            case NONE -> Optional.of(found).filter(_ -> database.isEmpty());
            case UNKNOWN -> Optional.of(found).filter(_ -> isDoubtful);
            case V3_KEYS, V2_KEYS -> Optional.of(found);
        };
    }

    /// Returns the script's input.
    ScriptRequests requests() {
        return requests;
    }

    /// Returns what identifies the state of the files, if the host can tell.
    Optional<String> stamp() {
        return stamp;
    }

    /// Whether the script ran at all.
    boolean hasStarted() {
        return hasStarted;
    }

    /// Returns empty if the log did not arrive, or only in part.
    Optional<WalEnd.Result> result() {
        return walResult;
    }

    /// Returns empty if the database is missing or unreadable.
    Optional<DatabaseEnd> database() {
        return database.map(stored -> walEnd().map(end -> stored.withLastWrite(entries.findLast(stored.index()))
                        .ownedBy(members.owner())
                        .withReproducible(canRebuildDatabase(stored))
                        .withMembersAndLearners(members.toMembership(stored).membersAtCommit(end.commit())))
                .orElse(stored));
    }

    /// Entries that committing the log will write again count as replaced already.
    private boolean canRebuildDatabase(DatabaseEnd stored) {
        return members.hasSnapshot()
                || (gapFinder.isCompleteUpTo(stored.index())
                        && commitBuilder
                                .filter(end -> end.rewritten().isEmpty())
                                .isPresent());
    }

    @Override
    public void readFrom(InputStream stream) throws IOException {
        try {
            read(new ScriptLineReader(stream));
        } finally {
            requests.end();
        }
    }

    private void read(ScriptLineReader lines) throws IOException {
        for (var line = lines.readLine(); line != null && !(hasStarted && line.isEmpty()); line = lines.readLine()) {
            if (line.matches("database \\d{1,18}")) {
                database = readDatabaseEnd(
                        new RemoteFile(Long.parseLong(line.substring("database ".length())), requests, lines));
                requests.end();
            }
            parseLine(line);
        }
        if (!files.isEmpty()) {
            walResult = readCompressedWal(lines.remainingStream());
        }
    }

    private void parseLine(String line) {
        hasStarted |= line.endsWith("begun");
        members.acceptLine(line);
        v2.acceptLine(line);
        if (line.startsWith("file ")) {
            WalFile.parse(line.substring("file ".length())).ifPresent(files::add);
        } else if (line.matches("stamp [0-9a-f]{64}")) {
            stamp = Optional.of(line.substring("stamp ".length()));
        } else if (line.matches("zeros \\d{1,18}")) {
            trailingZeros = Long.parseLong(line.substring("zeros ".length()));
        }
    }

    /// If a page of the database is unreadable, the log on the same disk may still be readable.
    private static Optional<DatabaseEnd> readDatabaseEnd(ByteSource file) {
        try {
            return EtcdDatabase.readLatestState(file) instanceof EtcdDatabase.Found(var end)
                    ? Optional.of(end)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Returns a result only for a complete stream, because a truncated one would look like a torn log.
    private Optional<WalEnd.Result> readCompressedWal(InputStream compressed) throws IOException {
        try {
            var log = appendZeros(new GZIPInputStream(compressed, BUFFER_BYTES));
            var found = WalEnd.read(log, files, end -> commitBuilder = Optional.of(end), record -> {
                entries.accept(record);
                v2.accept(record);
                gapFinder.accept(record);
                members.accept(record);
            });
            var more = log.transferTo(OutputStream.nullOutputStream());
            return found instanceof WalEnd.Found && more > 0 ? Optional.empty() : Optional.of(found);
        } catch (EOFException | ZipException e) {
            return Optional.empty();
        }
    }

    /// Adds the unused end of the last file, which log-end.sh leaves out. If less arrives than the script has
    /// announced, the log is too short even with it.
    private InputStream appendZeros(InputStream log) throws IOException {
        var sent = new BufferedInputStream(log, BUFFER_BYTES) {
            // Leaves the channel's stream open, because the rest of it is still to be read.
            @Override
            public void close() {}
        };
        var block = com.google.common.io.ByteSource.wrap(new byte[BUFFER_BYTES]);
        var zeros = com.google.common.io.ByteSource.concat(Iterables.cycle(block));
        return new SequenceInputStream(sent, ByteStreams.limit(zeros.openStream(), trailingZeros));
    }
}
