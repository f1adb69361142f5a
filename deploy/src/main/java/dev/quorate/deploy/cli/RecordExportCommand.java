package dev.quorate.deploy.cli;

import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.core.run.RunId;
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
                    "Prints a run as a document.",
                    (given, _, streams) -> new RecordExportCommand(given, streams))
            .with(Option.CONFIG, FORMAT)
            .taking(RecordReader.RUN)
            .asIn("record export 7f3a91c2 --format html > incident.html");

    @Override
    public int run() {
        var format = given.get(FORMAT).orElse(Format.MD);
        return new RecordReader(given.config(), streams)
                .withRun(given.word(RecordReader.RUN), (journal, run) -> streams.print(exported(journal, run, format)));
    }

    private static List<String> exported(SqlJournal journal, RunId run, Format format) {
        var sealed = journal.sealed(run);
        try {
            var export = new RunExport(journal.entries(run), sealed);
            return switch (format) {
                case MD -> export.markdown();
                case HTML -> export.html();
                case JSON -> export.json();
            };
        } catch (JournalException e) {
            if (format != Format.JSON || sealed.isEmpty()) {
                throw e;
            }
            return RunExport.asStored(run, sealed, String.valueOf(e.getMessage()));
        }
    }
}
