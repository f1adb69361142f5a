package dev.quorate.deploy.cli;

import dev.quorate.deploy.record.IncidentHistory;
import dev.quorate.deploy.record.RunHistory;

/// `quorate record show`.
record RecordShowCommand(Arguments given, Streams streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "show",
                    "Prints everything that happened in a run or an incident.",
                    (given, _, streams) -> new RecordShowCommand(given, streams))
            .with(Option.CONFIG, Option.JSON)
            .taking(RecordReader.RUN)
            .asIn("record show 7f3a91c2");

    @Override
    public int run() {
        return new RecordReader(given.config(), streams)
                .withRun(
                        given.word(RecordReader.RUN),
                        (journal, run) -> {
                            var history = RunHistory.of(journal.entries(run));
                            return streams.print(given.json(), history.json(), history.lines());
                        },
                        (journal, incident) -> {
                            var history = IncidentHistory.read(incident, journal.incidents(), journal);
                            return streams.print(given.json(), history.json(), history.lines());
                        });
    }
}
