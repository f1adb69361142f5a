package dev.quorate.deploy.cli;

import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.cli.Call.RecordExport;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.record.RecordFile;
import dev.quorate.deploy.record.RunExport;
import dev.quorate.deploy.record.RunHistory;
import dev.quorate.deploy.record.RunList;
import dev.quorate.deploy.record.RunSelector;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.journal.SqlJournal;
import dev.quorate.journal.Verification;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// `quorate record`: uses only the configuration's store, and works with or without a running bot.
record RecordCommand(Path config, Streams streams) {
    int list(boolean json, RunList.Filter filter) {
        return withJournal(journal -> {
            var runs = RunList.of(journal, filter);
            return streams.print(json, runs.json(), runs.lines());
        });
    }

    int show(String word, boolean json) {
        return withJournal(journal -> switch (RunSelector.in(journal, word)) {
            case RunSelector.None(var line) -> streams.failed(line);
            case RunSelector.One(var run) -> {
                var story = RunHistory.of(journal.entries(run));
                yield streams.print(json, story.json(), story.lines());
            }
        });
    }

    int export(String word, RecordExport.Format format) {
        return withJournal(journal -> switch (RunSelector.in(journal, word)) {
            case RunSelector.None(var line) -> streams.failed(line);
            case RunSelector.One(var run) -> streams.print(exported(journal, run, format));
        });
    }

    private static List<String> exported(SqlJournal journal, RunId run, RecordExport.Format format) {
        var sealed = journal.sealed(run);
        try {
            var paper = new RunExport(journal.entries(run), sealed);
            return switch (format) {
                case MD -> paper.markdown();
                case HTML -> paper.html();
                case JSON -> paper.json();
            };
        } catch (JournalException e) {
            if (format != RecordExport.Format.JSON || sealed.isEmpty()) {
                throw e;
            }
            return RunExport.asStored(run, sealed, String.valueOf(e.getMessage()));
        }
    }

    int verify(Optional<Path> file, Optional<Checkpoint> witness) {
        return file.map(export -> told(export.toString(), RecordFile.verify(export, witness), unproven(witness)))
                .orElseGet(() -> withJournal(journal -> told("the record", verified(journal, witness), "")));
    }

    /// Returns a caveat for checkpoints from older versions, which lack the hash over the run.
    private static String unproven(Optional<Checkpoint> witness) {
        return witness.filter(kept -> kept.ofRun().isEmpty())
                .map(kept -> "; of its events, the checkpoint proves the one at " + kept.position()
                        + " alone: verify the store with it for the others")
                .orElse("");
    }

    private Verification verified(SqlJournal journal, Optional<Checkpoint> witness) {
        try (var _ = streams.waiting("verifying the record")) {
            return journal.verify(witness);
        }
    }

    private int told(String what, Verification verification, String but) {
        return switch (verification) {
            case Verification.Whole(var last) ->
                streams.print(List.of(what + " fits its hashes, up to " + last.position() + ":" + last.head() + but));
            case Verification.Broken(var first) -> streams.failed(what + " does not fit its hashes. " + first);
        };
    }

    private int withJournal(ToIntFunction<SqlJournal> reader) {
        try (var journal = OpenStore.forReading(ConfigurationFile.readStore(config))) {
            return reader.applyAsInt(journal);
        } catch (JournalException e) {
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }
}
