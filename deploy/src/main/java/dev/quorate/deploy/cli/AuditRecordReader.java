package dev.quorate.deploy.cli;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunId;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.record.RunMatch;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Path;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;

/// Opens the configured store for the `record` commands. They work with or without a running bot.
record AuditRecordReader(Path config, CommandOutput streams) {
    static final Operand RUN = Operand.required(
            "RUN", "The ID of a run or an incident, or the first characters of the short ID that the chat shows.");

    int withRun(
            String word,
            ToIntBiFunction<SqlAuditRecord, RunId> ofRun,
            ToIntBiFunction<SqlAuditRecord, IncidentId> ofIncident) {
        return withAuditRecord(audit -> switch (RunMatch.find(audit, word)) {
            case RunMatch.None(var line) -> streams.fail(line);
            case RunMatch.OneRun(var run) -> ofRun.applyAsInt(audit, run);
            case RunMatch.OneIncident(var incident) -> ofIncident.applyAsInt(audit, incident);
        });
    }

    int withAuditRecord(ToIntFunction<SqlAuditRecord> reader) {
        try (var audit = OpenStore.openReadOnly(ConfigurationFile.readStore(config))) {
            return reader.applyAsInt(audit);
        } catch (StoreException e) {
            return streams.fail(String.valueOf(e.getMessage()));
        }
    }
}
