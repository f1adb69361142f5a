package dev.quorate.deploy.cli;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.record.IncidentExport;
import dev.quorate.deploy.record.RunExport;
import dev.quorate.journal.SqlJournal;
import java.util.List;

/// `quorate record export`.
record RecordExportCommand(Arguments given, Streams streams) implements Command {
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
                    (given, _, streams) -> new RecordExportCommand(given, streams))
            .with(Option.CONFIG, FORMAT)
            .taking(RecordReader.RUN)
            .asIn("record export 7f3a91c2 --format html > incident.html");

    @Override
    public int run() {
        var format = given.get(FORMAT).orElse(Format.MD);
        return new RecordReader(given.config(), streams)
                .withRun(
                        given.word(RecordReader.RUN),
                        (journal, run) -> streams.print(exported(journal, run, format)),
                        (journal, incident) -> streams.print(exported(journal, incident, format)));
    }

    private static List<String> exported(SqlJournal journal, RunId run, Format format) {
        return switch (format) {
            case MD -> document(journal, run).markdown();
            case HTML -> document(journal, run).html();
            case JSON -> List.of(RunExport.json(journal, run).toPrettyString());
        };
    }

    private static RunExport document(SqlJournal journal, RunId run) {
        return new RunExport(journal.entries(run), journal.sealed(run)).withIncidents(journal.incidents(), journal);
    }

    private static List<String> exported(SqlJournal journal, IncidentId incident, Format format) {
        return switch (format) {
            case MD -> IncidentExport.markdown(journal, incident);
            case HTML -> IncidentExport.html(journal, incident);
            case JSON -> IncidentExport.json(journal, incident);
        };
    }
}
