package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import okhttp3.MediaType;
import okhttp3.RequestBody;

/// One request of the REST API.
///
/// - `route`: the path below the base, `{}` for each of the `ids`; logs show the route, never the ids
/// - `query`: the part after the question mark; may be empty
/// - `isOpen`: authenticated by a token in its path, and exempt from the global rate limit
record RestCall(
        String method, String route, List<String> ids, String query, Optional<RequestBody> body, boolean isOpen) {
    private static final MediaType JSON = MediaType.get("application/json");

    RestCall {
        ids = List.copyOf(ids);
    }

    static RestCall get(String route, String... ids) {
        return new RestCall("GET", route, List.of(ids), "", Optional.empty(), false);
    }

    static RestCall post(String route, ObjectNode body, String... ids) {
        return new RestCall("POST", route, List.of(ids), "", jsonBody(body), false);
    }

    static RestCall patch(String route, ObjectNode body, String... ids) {
        return new RestCall("PATCH", route, List.of(ids), "", jsonBody(body), false);
    }

    RestCall withBody(RequestBody form) {
        return new RestCall(method, route, ids, query, Optional.of(form), isOpen);
    }

    RestCall withQuery(String more) {
        return new RestCall(method, route, ids, more, body, isOpen);
    }

    RestCall withoutBotToken() {
        return new RestCall(method, route, ids, query, body, true);
    }

    /// Returns the method and route without the ids, because an id may be a secret.
    String name() {
        return method + " " + route;
    }

    String path() {
        var path = new StringBuilder();
        var next = ids.iterator();
        for (var part : route.split("/", -1)) {
            path.append(path.isEmpty() ? "" : "/").append(part.equals("{}") ? next.next() : part);
        }
        return query.isEmpty() ? path.toString() : path + "?" + query;
    }

    /// Returns what the route's rate limit is counted for: the first channel, guild or webhook in the path.
    String majorParameter() {
        return isOpen ? String.join("/", ids) : ids.isEmpty() ? "" : ids.getFirst();
    }

    @Override
    public String toString() {
        return name();
    }

    private static Optional<RequestBody> jsonBody(JsonNode body) {
        return Optional.of(RequestBody.create(body.toString(), JSON));
    }
}
