package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqlAuditRecord;
import java.util.List;

/// Exports an incident with its plans as JSON that can be verified without the store.
public final class IncidentExport {
    private IncidentExport() {}

    /// Returns the input for `quorate record verify FILE`: the incident's events as stored, and an export of each
    /// plan.
    public static List<String> toJson(SqlAuditRecord audit, IncidentId id) {
        var asRun = new RunId(id.value());
        IncidentHistory history;
        try {
            history = IncidentHistory.read(id, audit.incidents(), audit);
        } catch (StoreException e) {
            return List.of(RunExport.unreadableRunToJson(audit, asRun, e).toPrettyString());
        }
        var state = history.incident().isOpen() ? "open" : "over";
        var json = RunExport.toJson(asRun, "", state, audit.listSealedEvents(asRun), history.toLines())
                .put("format", ExportVerifier.INCIDENT_FORMAT);
        var plans = json.putArray("plans");
        history.incident().requestedPlans().forEach(plan -> plans.add(RunExport.toJson(audit, plan.run())));
        return List.of(json.toPrettyString());
    }
}
