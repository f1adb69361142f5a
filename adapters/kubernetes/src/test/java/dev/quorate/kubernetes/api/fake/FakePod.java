package dev.quorate.kubernetes.api.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A pod that can be patched and deleted, by the API server's rules.
public final class FakePod implements FakeApiServer.Handler {
    public static final String UID = "7d1c";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> changes = new CopyOnWriteArrayList<>();

    public List<String> changes() {
        return List.copyOf(changes);
    }

    @Override
    public void handle(FakeExchange exchange) throws IOException {
        var type = exchange.header("Content-Type");
        if (exchange.method().equals("PATCH") && type.contains("application/strategic-merge-patch+json")) {
            patch(exchange, JSON.readTree(exchange.body()));
        } else if (exchange.method().equals("DELETE") && type.contains("application/json")) {
            delete(exchange, JSON.readTree(exchange.body()));
        } else {
            exchange.refuse(415, "the body of the request was in an unknown format");
        }
    }

    private void patch(FakeExchange exchange, JsonNode patch) throws IOException {
        if (!patch.at("/metadata/uid").asText(UID).equals(UID)) {
            exchange.refuse(422, "Pod \"etcd-0\" is invalid: metadata.uid: Invalid value: field is immutable");
            return;
        }
        if (!FakeExec.query(exchange, "dryRun").contains("All")) {
            changes.add("patched");
        }
        exchange.answer(200, patch.toString());
    }

    /// With a body, the query does not count.
    private void delete(FakeExchange exchange, JsonNode options) throws IOException {
        if (!options.at("/preconditions/uid").asText(UID).equals(UID)) {
            exchange.refuse(
                    409, "Operation cannot be fulfilled on Pod \"etcd-0\": the UID in the precondition differs");
            return;
        }
        if (!options.at("/dryRun/0").asText().equals("All")) {
            changes.add("deleted within " + options.path("gracePeriodSeconds").asInt(30));
        }
        exchange.answer(202, "{}");
    }
}
