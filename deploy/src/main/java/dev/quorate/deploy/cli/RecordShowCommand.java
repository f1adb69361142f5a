package dev.quorate.deploy.cli;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.record.IncidentHistory;
import dev.quorate.deploy.record.RunHistory;
import dev.quorate.store.SqlAuditRecord;

/// `quorate record show`.
record RecordShowCommand(Arguments given, CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "show", "Prints everything that happened in a run or an incident.", RecordShowCommand::new)
            .withOptions(Option.CONFIG, Option.JSON)
            .withOperands(AuditRecordReader.RUN)
            .withExamples("record show 7f3a91c2");

    @Override
    public int run() {
        return new AuditRecordReader(given.configFile(), streams)
                .withRun(given.requireOperand(AuditRecordReader.RUN), this::showRun, this::showIncident);
    }

    private int showRun(SqlAuditRecord auditRecord, RunId run) {
        var history = RunHistory.of(auditRecord.entries(run));
        return streams.print(given.wantsJson(), history.toJson(), history.toLines());
    }

    private int showIncident(SqlAuditRecord auditRecord, IncidentId incident) {
        var history = IncidentHistory.read(incident, auditRecord.incidents(), auditRecord);
        return streams.print(given.wantsJson(), history.toJson(), history.toLines());
    }
}
