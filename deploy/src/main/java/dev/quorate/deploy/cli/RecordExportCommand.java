package dev.quorate.deploy.cli;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.record.IncidentExport;
import dev.quorate.deploy.record.PostmortemExport;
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
                (audit, run) -> print(export(audit, run, format), format),
                (audit, incident) -> print(export(audit, incident, format), format));
    }

    /// The signatures cover the events as they are stored, so JSON alone is not masked.
    private int print(List<String> document, Format format) {
        if (format == Format.JSON) {
            streams.note("This export is not masked, so that it can be verified. It has the settings of the hosts'"
                    + " units, including any passwords. To share it, use --format md or html.");
        }
        return streams.print(document);
    }

    private static List<String> export(SqlAuditRecord audit, RunId run, Format format) {
        return switch (format) {
            case MD -> readPostmortem(audit, run).toMarkdown(SecretMask::apply);
            case HTML -> readPostmortem(audit, run).toHtml(SecretMask::apply);
            case JSON -> List.of(RunExport.toJson(audit, run).toPrettyString());
        };
    }

    private static PostmortemExport readPostmortem(SqlAuditRecord audit, RunId run) {
        return PostmortemExport.ofRun(audit.entries(run), PostmortemExport.Source.of(audit));
    }

    private static PostmortemExport readPostmortem(SqlAuditRecord audit, IncidentId incident) {
        return PostmortemExport.ofIncident(incident, PostmortemExport.Source.of(audit));
    }

    private static List<String> export(SqlAuditRecord audit, IncidentId incident, Format format) {
        return switch (format) {
            case MD -> readPostmortem(audit, incident).toMarkdown(SecretMask::apply);
            case HTML -> readPostmortem(audit, incident).toHtml(SecretMask::apply);
            case JSON -> IncidentExport.toJson(audit, incident);
        };
    }
}
