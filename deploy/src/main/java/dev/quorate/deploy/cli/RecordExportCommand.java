package dev.quorate.deploy.cli;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.record.IncidentExport;
import dev.quorate.deploy.record.RunExport;
import dev.quorate.store.SqlAuditRecord;
import java.util.List;

/// `quorate record export`.
record RecordExportCommand(Arguments given, CommandOutput streams) implements Command {
    private enum Format {
        MD,
        HTML,
        JSON
    }

    private static final Option<Format> FORMAT = Option.of(
            "--format",
            "FORMAT",
            Format.class,
            "md (default), html or json. Only json can be verified. It contains the settings of the hosts' units in"
                    + " plain text, including any passwords.");

    static final Usage USAGE = Usage.of(
                    "export",
                    "Prints a run or a whole incident as a document.",
                    (given, _, commandOutput) -> new RecordExportCommand(given, commandOutput))
            .withOptions(Option.CONFIG, FORMAT)
            .withOperands(AuditRecordReader.RUN)
            .withExamples("record export 7f3a91c2 --format html > incident.html");

    @Override
    public int run() {
        var format = given.get(FORMAT).orElse(Format.MD);
        return new AuditRecordReader(given.configFile(), streams)
                .withRun(
                        given.requireOperand(AuditRecordReader.RUN),
                        (journal, run) -> streams.print(export(journal, run, format)),
                        (journal, incident) -> streams.print(export(journal, incident, format)));
    }

    private static List<String> export(SqlAuditRecord journal, RunId run, Format format) {
        return switch (format) {
            case MD -> readRunExport(journal, run).toMarkdown();
            case HTML -> readRunExport(journal, run).toHtml();
            case JSON -> List.of(RunExport.toJson(journal, run).toPrettyString());
        };
    }

    private static RunExport readRunExport(SqlAuditRecord journal, RunId run) {
        return new RunExport(journal.entries(run), journal.listSealedEvents(run))
                .withIncidents(journal.incidents(), journal);
    }

    private static List<String> export(SqlAuditRecord journal, IncidentId incident, Format format) {
        return switch (format) {
            case MD -> IncidentExport.toMarkdown(journal, incident);
            case HTML -> IncidentExport.toHtml(journal, incident);
            case JSON -> IncidentExport.toJson(journal, incident);
        };
    }
}
