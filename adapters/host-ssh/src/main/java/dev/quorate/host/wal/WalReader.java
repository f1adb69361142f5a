package dev.quorate.host.wal;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.port.WalResult.Damaged;
import dev.quorate.core.port.WalResult.NotRead;
import dev.quorate.core.port.WalResult.Read;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds where a stopped member's log ends and how far its database goes. The last log file is enough, except just
/// after etcd has started a new file: then the last two are read. If the member list is in doubt, all files since the
/// newest snapshot are.
///
/// - `directory`: the data directory
/// - `walDirectory`: empty if the log is in the data directory
public record WalReader(
        Redactor redaction,
        ScriptRunner connection,
        String directory,
        String walDirectory,
        Deadline deadline,
        WalCache cache) {
    private static final int EXIT_BACKUP_WITHOUT_LOG = 4;
    private static final Logger LOG = LoggerFactory.getLogger(WalReader.class);

    /// As a number of files: all that the next start would read.
    private static final int ALL_SINCE_SNAPSHOT = 0;

    /// Whether a process may be writing the log.
    public enum WriterState {
        STOPPED,
        ANY
    }

    sealed interface ReadAttempt {}

    record Finished(WalResult answer, Optional<WalCommitBuilder> tail) implements ReadAttempt {}

    private record NoEntry() implements ReadAttempt {}

    public WalResult read(WriterState writer, Address host) {
        return readBackToLastEntry(writer, host).answer();
    }

    /// Returns empty if the log is in use, damaged or unreachable.
    public Optional<WalCommitBuilder> prepareCommit(Address host) {
        return readBackToLastEntry(WriterState.STOPPED, host).tail();
    }

    /// Searches for another member's entry in this log.
    public Shared checkHasEntry(LogEntry entry) {
        if (!ScriptArguments.isPath(directory)) {
            return Shared.UNKNOWN;
        }
        var stream = new WalStreamReader(CommittedEntryFinder.forIndex(entry.index()));
        return runScript(stream, "2", "any", Long.toString(entry.index())) instanceof ScriptOutcome.Exited
                ? stream.compareEntry(entry)
                : Shared.UNKNOWN;
    }

    /// Reads all that the next start would apply again, and finds what etcd 3.6 cannot apply.
    public Probe.Result checkNoV2Entries() {
        var stream = new WalStreamReader();
        if (!(runScript(stream, "1", "any", "replayed") instanceof ScriptOutcome.Exited)
                || stream.commitBuilder().isEmpty()) {
            return new Probe.Result.Untried(
                    "I could not read all of its write-ahead log, so run `etcdutl check v2store` of 3.5.32 or a later"
                            + " 3.5 there");
        }
        return stream.replaysV2()
                ? new Probe.Result.Unmet("its write-ahead log contains v2 API requests, which make etcd 3.6 panic")
                : new Probe.Result.Met();
    }

    /// Reads a database without its log. Returns empty if it is missing, damaged or out of reach.
    public static Optional<DatabaseEnd> readDatabase(ScriptRunner connection, String file, Deadline deadline) {
        var stream = new WalStreamReader();
        var command = ScriptCommand.of(HostScript.DATABASE_END, file).withInput(stream.requests());
        return ScriptArguments.isPath(file) && connection.run(command, stream, deadline) instanceof ScriptOutcome.Exited
                ? stream.database()
                : Optional.empty();
    }

    private Finished readBackToLastEntry(WriterState writer, Address host) {
        if (!ScriptArguments.isPath(directory)) {
            return notRead(
                    "The path of the data directory contains characters that I do not allow in a command; nothing was"
                            + " sent to "
                            + host + ".");
        }
        for (var count = 1; count <= 2; count++) {
            if (readLastFiles(count, writer, host) instanceof Finished finished) {
                return finished;
            }
        }
        return notRead(host + ": the write-ahead log in " + directory
                + " has no entry in its last two files. Look for files that were moved away.");
    }

    private ReadAttempt readLastFiles(int count, WriterState writer, Address host) {
        var stream = new WalStreamReader();
        var kept = cache.find();
        var arguments =
                new ArrayList<>(List.of(Integer.toString(count), writer.name().toLowerCase(Locale.ROOT)));
        kept.ifPresent(entry -> arguments.addAll(List.of("", entry.stamp())));
        return switch (runScript(stream, arguments.toArray(String[]::new))) {
            case ScriptOutcome.NotSent(_, var why, var instead) ->
                notRead(host + ": " + why + "; nothing was read. " + instead);
            case ScriptOutcome.Lost(var obstacle, var why) ->
                notRead(host + ": " + why
                        + (obstacle == Obstacle.TIMEOUT ? "" : " while I was reading the write-ahead log")
                        + ". I changed nothing there, so it is safe to ask again.");
            case ScriptOutcome.Exited _
            when kept.isPresent() && stream.stamp().equals(kept.map(WalCache.Entry::stamp)) ->
                kept.get().reading();
            case ScriptOutcome.Exited exited
            when count != ALL_SINCE_SNAPSHOT && stream.needsEarlierFiles() ->
                readLastFiles(ALL_SINCE_SNAPSHOT, writer, host) instanceof Finished whole
                                && whole.answer() instanceof Read
                        ? whole
                        : interpretExit(stream, exited, host);
            case ScriptOutcome.Exited exited -> keepIfWhole(stream, interpretExit(stream, exited, host));
        };
    }

    private ReadAttempt keepIfWhole(WalStreamReader stream, ReadAttempt attempt) {
        if (attempt instanceof Finished finished
                && finished.answer() instanceof Read(_, var database, _)
                && database.isPresent()) {
            stream.stamp().ifPresent(stamp -> cache.keep(stamp, finished));
        }
        return attempt;
    }

    private ScriptOutcome runScript(WalStreamReader stream, String... arguments) {
        var all = Stream.concat(Stream.of(directory), Stream.of(arguments)).toArray(String[]::new);
        var command = ScriptCommand.of(HostScript.LOG_END, all).withInput(stream.requests());
        return connection.run(command.withWalDirectory(walDirectory), stream, deadline);
    }

    private ReadAttempt interpretExit(WalStreamReader stream, ScriptOutcome.Exited exited, Address host) {
        if (!stream.hasStarted()) {
            return notRead(host + ": " + connection.explainNoStart() + redaction.quoteInParens(exited.err()) + ". "
                    + connection.adviseOnNoStart());
        }
        return switch (exited.status()) {
            case 0 ->
                stream.result()
                        .map(result -> toAttempt(result, stream, host))
                        .orElseGet(() -> notRead(host + ": the write-ahead log in " + directory
                                + " was not transferred completely" + redaction.quoteInParens(exited.err())
                                + ". Check that its disk is readable."));
            case EXIT_BACKUP_WITHOUT_LOG -> toAttempt(new WalEnd.Damaged("its files are missing"), stream, host);
            case ScriptCommand.EXIT_TIMED_OUT, ScriptCommand.EXIT_KILLED ->
                notRead(host + ": the write-ahead log in " + directory
                        + " was not read in time. Check the load on the host.");
            default -> notRead(host + " refused: " + exited.describeFailure(redaction) + ".");
        };
    }

    private ReadAttempt toAttempt(WalEnd.Result result, WalStreamReader stream, Address host) {
        var database = stream.database();
        return switch (result) {
            case WalEnd.Found(var end) ->
                new Finished(new Read(end, database, stream.v2Writes()), stream.commitBuilder());
            case WalEnd.NoEntry _ -> new NoEntry();
            case WalEnd.Damaged(var why) ->
                new Finished(
                        new Damaged(
                                host + ": the write-ahead log in " + directory + " is damaged: " + why
                                        + ". Recover from another host, or try to start etcd on a copy of the data.",
                                database,
                                stream.v2Writes()),
                        Optional.empty());
        };
    }

    private static Finished notRead(String why) {
        LOG.info("a write-ahead log was not read: {}", why);
        return new Finished(new NotRead(why), Optional.empty());
    }
}
