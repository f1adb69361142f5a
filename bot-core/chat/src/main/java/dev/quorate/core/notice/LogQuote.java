package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Picks the one line of a host's log that explains a halt. The lines come from the hosts without their secrets.
public final class LogQuote {
    private static final int MAX_QUOTE_CHARS = 300;

    private LogQuote() {}

    /// Quotes from the journal lines that the run has received during this step, as a sentence with a leading space.
    public static Optional<String> quoteFromRun(List<RunEntry> entries, Mark mark) {
        var heard = entries.stream()
                .map(RunEntry::event)
                .map(event -> event instanceof RunEvent.Spilled(var last, _) ? last : event)
                .flatMap(event ->
                        event instanceof RunEvent.Heard lines && lines.mark().equals(mark)
                                ? Stream.of(lines)
                                : Stream.empty())
                .toList();
        var lines = heard.stream().flatMap(one -> one.lines().stream()).toList();
        return heard.isEmpty()
                ? Optional.empty()
                : quoteFatalLine(heard.getFirst().host(), lines);
    }

    /// Quotes from the first of these hosts whose etcd is not up.
    public static Optional<String> quoteFromHosts(ClusterState seen, List<Address> hosts) {
        return hosts.stream()
                .flatMap(host -> {
                    var lines = seen.facts(host).map(facts -> facts.symptoms().lastLines());
                    return lines.flatMap(last -> quoteFatalLine(host, last)).stream();
                })
                .findFirst();
    }

    static Optional<String> quoteFatalLine(Address host, List<String> lines) {
        return FatalLine.orError(lines.stream()
                        .filter(line -> !OutputGapMarker.isMarker(line))
                        .toList())
                .map(line -> " The log on " + host + " says: \""
                        + sanitize(LogLine.ofEtcd(Instant.EPOCH, line).message()) + "\".");
    }

    /// A host's words must neither end the quotation nor look like a command of ours.
    private static String sanitize(String line) {
        return TextEscaper.truncate(TextEscaper.escapeLine(line), MAX_QUOTE_CHARS)
                .replace('`', '\'')
                .replace('"', '\'');
    }
}
