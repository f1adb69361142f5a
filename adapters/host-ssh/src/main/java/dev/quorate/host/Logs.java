package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.port.WalResult.Damaged;
import dev.quorate.core.port.WalResult.NotRead;
import dev.quorate.core.port.WalResult.Read;
import dev.quorate.core.redaction.Redactor;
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
record Logs(Redactor redaction, SshConnection connection, String directory, String walDirectory, Deadline deadline) {
    private static final Logger LOG = LoggerFactory.getLogger(Logs.class);

    /// As a number of files: all that the next start would read.
    private static final int SINCE_SNAPSHOT = 0;

    /// Whether a process may be writing the log.
    enum Use {
        STOPPED,
        ANY
    }

    private sealed interface Attempt {}

    private record Settled(WalResult answer, Optional<WalTail> tail) implements Attempt {
        Settled(WalResult answer) {
            this(answer, Optional.empty());
        }
    }

    private record NoEntry() implements Attempt {}

    WalResult read(Use use, Address host) {
        return settle(use, host).answer();
    }

    /// Returns empty if the log is in use, damaged or unreachable.
    Optional<WalTail> tail(Address host) {
        return settle(Use.STOPPED, host).tail();
    }

    /// Searches for another member's entry in this log.
    Shared has(LogEntry entry) {
        if (!ScriptArguments.isPath(directory)) {
            return Shared.UNKNOWN;
        }
        var stream = new LogStream(CommittedEntries.at(entry.index()));
        return runScript(stream, "2", "any", Long.toString(entry.index())) instanceof Answer.Exited
                ? stream.has(entry)
                : Shared.UNKNOWN;
    }

    /// Reads all that the next start would apply again, and finds what etcd 3.6 cannot apply.
    Probe.Result withoutV2() {
        var stream = new LogStream();
        if (!(runScript(stream, "1", "any", "replayed") instanceof Answer.Exited)
                || stream.tail().isEmpty()) {
            return new Probe.Result.Untried(
                    "I did not get through its log, so run `etcdutl check v2store` of 3.5.32 or a later 3.5 there");
        }
        return stream.replaysV2()
                ? new Probe.Result.Unmet("its log has requests of the v2 API, and the installed 3.6 panics at them")
                : new Probe.Result.Met();
    }

    /// Reads a database without its log. Returns empty if it is missing, damaged or out of reach.
    static Optional<DatabaseEnd> database(SshConnection connection, String file, Deadline deadline) {
        var stream = new LogStream();
        var command = Command.of(Script.DATABASE_END, file).withInput(stream.questions());
        return ScriptArguments.isPath(file) && connection.run(command, stream, deadline) instanceof Answer.Exited
                ? stream.database()
                : Optional.empty();
    }

    private Settled settle(Use use, Address host) {
        if (!ScriptArguments.isPath(directory)) {
            return notRead("The data directory is not one that we may name; nothing was sent to " + host + ".");
        }
        return switch (lastFiles(1, use, host)) {
            case Settled settled -> settled;
            case NoEntry _ ->
                switch (lastFiles(2, use, host)) {
                    case Settled settled -> settled;
                    case NoEntry _ ->
                        notRead(host + ": the log in " + directory
                                + " has no entry in its last two files. Look for files that were moved away.");
                };
        };
    }

    private Attempt lastFiles(int count, Use use, Address host) {
        var stream = new LogStream();
        return switch (runScript(stream, Integer.toString(count), use.name().toLowerCase(Locale.ROOT))) {
            case Answer.NotSent(_, var why, var instead) ->
                notRead(host + ": " + why + "; nothing was read. " + instead);
            case Answer.Lost(var obstacle, var why) ->
                notRead(host + ": " + why + (obstacle == Obstacle.TIMEOUT ? "" : " while we read the log")
                        + ". I only read there, so it is safe to ask again.");
            case Answer.Exited exited ->
                count != SINCE_SNAPSHOT
                                && stream.needsEarlierFiles()
                                && lastFiles(SINCE_SNAPSHOT, use, host) instanceof Settled whole
                                && whole.answer() instanceof Read
                        ? whole
                        : ended(stream, exited, host);
        };
    }

    private Answer runScript(LogStream stream, String... arguments) {
        var all = Stream.concat(Stream.of(directory), Stream.of(arguments)).toArray(String[]::new);
        var command = Command.of(Script.LOG_END, all).withInput(stream.questions());
        return connection.run(command.withLogIn(walDirectory), stream, deadline);
    }

    private Attempt ended(LogStream stream, Answer.Exited exited, Address host) {
        if (!stream.begun()) {
            return notRead(host + ": sudo without a password does not work for " + connection.user()
                    + redaction.quoteInParens(exited.err()) + ". Allow it in /etc/sudoers.d.");
        }
        return switch (exited.status()) {
            case 0 ->
                stream.reading()
                        .map(reading -> settled(reading, stream, host))
                        .orElseGet(() -> notRead(host + ": the log in " + directory + " did not arrive whole"
                                + redaction.quoteInParens(exited.err()) + ". Check that its disk is readable."));
            case Command.TIMED_OUT, Command.KILLED ->
                notRead(host + ": the log in " + directory + " was not read in time. Check the load on the host.");
            default -> notRead(host + " refused: " + exited.describeFailure(redaction) + ".");
        };
    }

    private Attempt settled(WalEnd.Reading reading, LogStream stream, Address host) {
        var database = stream.database();
        return switch (reading) {
            case WalEnd.Found(var end) -> new Settled(new Read(end, database), stream.tail());
            case WalEnd.NoEntry _ -> new NoEntry();
            case WalEnd.Damaged(var why) ->
                new Settled(new Damaged(
                        host + ": the log in " + directory + " is damaged: " + why
                                + ". Recover from another host, or try to start etcd on a copy of the data.",
                        database));
        };
    }

    private static Settled notRead(String why) {
        LOG.info("a write-ahead log was not read: {}", why);
        return new Settled(new NotRead(why));
    }
}
