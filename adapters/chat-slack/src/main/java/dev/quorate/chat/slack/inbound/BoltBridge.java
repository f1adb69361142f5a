package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.slack.api.Slack;
import com.slack.api.bolt.App;
import com.slack.api.bolt.AppConfig;
import com.slack.api.bolt.request.RequestHeaders;
import com.slack.api.bolt.response.Response;
import com.slack.api.bolt.util.SlackRequestParser;
import dev.quorate.core.network.FormData;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Passes a delivery from Socket Mode or HTTP through Bolt to the RequestRouter.
final class BoltBridge {
    private static final Set<String> KNOWN_TYPES = Set.of("block_actions", "view_submission", "url_verification");

    private final App app;
    private final SlackRequestParser parser;

    private final Consumer<JsonObject> payloadListener;

    BoltBridge(Slack slack, RequestRouter router, Consumer<JsonObject> payloadListener) {
        this.payloadListener = payloadListener;
        // Without ours, Bolt makes an SDK of its own, whose threads never end.
        var config = AppConfig.builder().slack(slack).build();
        app = new App(config, slack, List.of(router));
        parser = new SlackRequestParser(config);
    }

    /// Handles the payload of a Socket Mode envelope.
    Response handleEnvelope(JsonObject payload) throws Exception {
        payloadListener.accept(payload);
        return isKnownPayload(payload) ? run(payload.toString(), Map.of(), true) : Response.ok();
    }

    /// Handles a request body, JSON or a form, whose signature is already verified.
    Response handleBody(String body, Map<String, List<String>> headers) throws Exception {
        if (body.startsWith("{")) {
            var payload = JsonFields.parseObject(body);
            payload.ifPresent(payloadListener);
            return payload.isPresent() && isKnownPayload(payload.get()) ? run(body, headers, false) : Response.ok();
        }
        var payload = FormData.findField(body, "payload").flatMap(JsonFields::parseObject);
        payload.ifPresent(payloadListener);
        return payload.filter(BoltBridge::isKnownPayload).isPresent()
                        || FormData.findField(body, "command").isPresent()
                ? run(body, headers, false)
                : Response.ok();
    }

    private Response run(String body, Map<String, List<String>> headers, boolean socket) throws Exception {
        var request = parser.parse(SlackRequestParser.HttpRequest.builder()
                .socketMode(socket)
                .requestUri("")
                .remoteAddress("")
                .queryString(Map.of())
                .requestBody(body)
                .headers(new RequestHeaders(headers))
                .build());
        return request == null ? Response.ok() : app.run(request);
    }

    /// Keeps unknown payloads from Bolt, which would log their whole content or fail on them.
    private static boolean isKnownPayload(JsonObject payload) {
        var type = JsonFields.getText(payload, "type");
        var event = JsonFields.getObject(payload, "event").orElseGet(JsonObject::new);
        return !JsonFields.getText(payload, "command").isEmpty()
                || KNOWN_TYPES.contains(type)
                || (type.equals("event_callback")
                        && !JsonFields.getText(event, "type").isEmpty());
    }
}
