package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.SealedEvent;
import java.util.List;

/// Exports a run's record as JSON that can be verified without the store.
public final class RunExport {

    private final RunHistory history;
    private final RunProgress finalProgress;
    private final List<SealedEvent> sealed;

    /// Both lists must hold all events of one run.
    public RunExport(List<RunEntry> entries, List<SealedEvent> sealed) {
        this.history = RunHistory.of(entries);
        this.finalProgress = RunProgress.of(entries);
        this.sealed = List.copyOf(sealed);
    }

    /// Returns the input for `quorate record verify FILE`: every event as stored, with position, hashes and text.
    ObjectNode toJson() {
        return toJson(
                finalProgress.run(),
                finalProgress.digest().hex(),
                finalProgress.state().label(),
                sealed,
                history.toLines());
    }

    /// Like `toJson()`. For a run that this version cannot read, it has the reason instead of the text.
    public static ObjectNode toJson(SqlAuditRecord audit, RunId run) {
        try {
            return new RunExport(audit.entries(run), audit.listSealedEvents(run)).toJson();
        } catch (StoreException e) {
            return unreadableRunToJson(audit, run, e);
        }
    }

    static ObjectNode unreadableRunToJson(SqlAuditRecord audit, RunId run, StoreException unreadable) {
        var sealed = audit.listSealedEvents(run);
        if (sealed.isEmpty()) {
            throw unreadable;
        }
        return toJson(run, "", RunList.UNREADABLE, sealed, List.of(String.valueOf(unreadable.getMessage())));
    }

    static ObjectNode toJson(RunId run, String plan, String state, List<SealedEvent> sealed, List<String> text) {
        var end = sealed.getLast();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("format", ExportVerifier.FORMAT)
                .put("run", run.value())
                .put("plan", plan)
                .put("state", state);
        json.putObject("checkpoint").put("position", end.position()).put("head", end.head());
        var events = json.putArray("events");
        for (var event : sealed) {
            events.addObject()
                    .put("position", event.position())
                    .put("previous", event.previous())
                    .put("run", event.run())
                    .put("sequence", event.sequence())
                    .put("at", event.at())
                    .put("kind", event.kind())
                    .put("body", event.body())
                    .put("head", event.head());
        }
        text.forEach(json.putArray("text")::add);
        return json;
    }
}
