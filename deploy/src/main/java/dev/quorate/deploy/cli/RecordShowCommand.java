package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.record.IncidentHistory;
import dev.quorate.deploy.record.RunHistory;

/// `quorate record show`.
record RecordShowCommand(Arguments given, CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "show",
                    "Prints everything that happened in a run or an incident.",
                    (given, _, commandOutput) -> new RecordShowCommand(given, commandOutput))
            .withOptions(Option.CONFIG, Option.JSON)
            .withOperands(AuditRecordReader.RUN)
            .withExamples("record show 7f3a91c2");

    @Override
    public int run() {
        return new AuditRecordReader(given.configFile(), streams)
                .withRun(
                        given.requireOperand(AuditRecordReader.RUN),
                        (journal, run) -> {
                            var history = RunHistory.of(journal.entries(run));
                            return streams.print(given.wantsJson(), history.toJson(), history.toLines());
                        },
                        (journal, incident) -> {
                            var history = IncidentHistory.read(incident, journal.incidents(), journal);
                            return streams.print(given.wantsJson(), history.toJson(), history.toLines());
                        });
    }
}
