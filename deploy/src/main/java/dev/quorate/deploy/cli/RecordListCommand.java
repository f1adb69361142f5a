package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.command.DurationParser;
import dev.quorate.core.command.MomentWords;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Utc;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.record.IncidentList;
import dev.quorate.deploy.record.RunList;
import java.time.Instant;
import java.util.stream.Stream;

/// `quorate record list`.
public record RecordListCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    private static final Option<String> SINCE =
            Option.text("--since", "TIME", "Only runs since then, such as 12h, 7d or 2026-12-01.");
    private static final Option<String> CLUSTER = Option.text("--cluster", "CLUSTER", "Only the runs of this cluster.");
    private static final Option<Integer> LIMIT = Option.of("--limit", "N", Integer.class, "Only the newest N runs.");

    static final Usage USAGE = Usage.of(
                    "list", "Lists all runs and then all incidents, the newest first.", RecordListCommand::new)
            .withOptions(SINCE, CLUSTER, LIMIT, Option.CONFIG, Option.JSON)
            .withExamples("record list --since 7d --limit 20");

    @Override
    public int run() {
        var filter = parseFilter();
        return new AuditRecordReader(given.configFile(), streams).withAuditRecord(audit -> {
            var runs = RunList.of(audit, filter);
            var incidents = new IncidentList(audit.incidents(), filter);
            var json = Stream.concat(runs.toJson().stream(), incidents.toJson().stream());
            var lines = Stream.concat(runs.toLines().stream(), incidents.toLines().stream());
            return streams.print(given.wantsJson(), json.toList(), lines.toList());
        });
    }

    public RunList.Filter parseFilter() {
        int limit = given.get(LIMIT).orElse(Integer.MAX_VALUE);
        if (limit < 1) {
            throw given.usageError("--limit must be 1 or more.");
        }
        return new RunList.Filter(
                given.get(SINCE).map(this::parseSince).orElse(Instant.EPOCH), given.get(CLUSTER), limit);
    }

    private Instant parseSince(String text) {
        var ambiguity = DurationParser.findAmbiguity(text);
        if (ambiguity.isPresent()) {
            throw given.usageError("--since " + ambiguity.get() + ".");
        }
        var moment = MomentWords.toWord(text).flatMap(word -> RestorePoint.parse(word, clock.now()));
        if (moment.orElse(null) instanceof RestorePoint.AtTime(var time)) {
            return time;
        }
        return DurationParser.parse(text)
                .map(ago -> clock.now().minus(ago))
                .or(() -> Utc.parse(text.contains(":") ? text : text + "T00:00:00Z"))
                .orElseThrow(() -> given.usageError(
                        "--since must look like 30m, 12h, 7d, 2026-12-01, 'yesterday 14:00' or '15:25 CET'."));
    }
}
