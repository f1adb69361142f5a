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
                    "export", "Prints a run or a whole incident as a document.", RecordExportCommand::new)
            .withOptions(Option.CONFIG, FORMAT)
            .withOperands(AuditRecordReader.RUN)
            .withExamples("record export 7f3a91c2 --format html > incident.html");

    @Override
    public int run() {
        var format = given.get(FORMAT).orElse(Format.MD);
        var reader = new AuditRecordReader(given.configFile(), streams);
        return reader.withRun(
                given.requireOperand(AuditRecordReader.RUN),
                (audit, run) -> streams.print(export(audit, run, format)),
                (audit, incident) -> streams.print(export(audit, incident, format)));
    }

    private static List<String> export(SqlAuditRecord audit, RunId run, Format format) {
        return switch (format) {
            case MD -> readRunExport(audit, run).toMarkdown();
            case HTML -> readRunExport(audit, run).toHtml();
            case JSON -> List.of(RunExport.toJson(audit, run).toPrettyString());
        };
    }

    private static RunExport readRunExport(SqlAuditRecord audit, RunId run) {
        return new RunExport(audit.entries(run), audit.listSealedEvents(run)).withIncidents(audit.incidents(), audit);
    }

    private static List<String> export(SqlAuditRecord audit, IncidentId incident, Format format) {
        return switch (format) {
            case MD -> IncidentExport.toMarkdown(audit, incident);
            case HTML -> IncidentExport.toHtml(audit, incident);
            case JSON -> IncidentExport.toJson(audit, incident);
        };
    }
}
