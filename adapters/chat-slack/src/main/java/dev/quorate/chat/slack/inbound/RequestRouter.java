package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.slack.api.app_backend.slash_commands.payload.SlashCommandPayload;
import com.slack.api.bolt.middleware.Middleware;
import com.slack.api.bolt.middleware.MiddlewareChain;
import com.slack.api.bolt.request.Request;
import com.slack.api.bolt.request.builtin.BlockActionRequest;
import com.slack.api.bolt.request.builtin.EventRequest;
import com.slack.api.bolt.request.builtin.SlashCommandRequest;
import com.slack.api.bolt.request.builtin.UrlVerificationRequest;
import com.slack.api.bolt.request.builtin.ViewSubmissionRequest;
import com.slack.api.bolt.response.Response;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.cards.SlackModals;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.Objects;
import java.util.function.Predicate;

/// The only middleware of our Bolt App; it answers every kind of request. It replaces Bolt's own, which ask Slack for
/// the bot's identity before each delivery and check signatures in a way that we do not rely on.
///
/// - `isAbsent`: whether the bot is missing from a channel; returns within two seconds
record RequestRouter(
        BotIdentity self,
        MessageHandler handler,
        SlackEventHandler messages,
        SlackClickHandler clicks,
        Predicate<String> isAbsent)
        implements Middleware {
    private static final String JSON = "application/json";
    private static final String MISSING_REASON_JSON =
            "{\"response_action\":\"errors\",\"errors\":{\"" + SlackModals.REASON_INPUT + "\":\"Say why.\"}}";

    /// Returns the acknowledgment, after the input is stored durably.
    @Override
    @SuppressWarnings("rawtypes")
    public Response apply(Request request, Response before, MiddlewareChain chain) {
        return switch (request) {
            case EventRequest event -> {
                messages.onEvent(
                        JsonFields.parseObject(event.getRequestBodyAsString()).orElseGet(JsonObject::new));
                yield Response.ok();
            }
            case SlashCommandRequest command -> {
                onSlashCommand(command.getPayload());
                var channel = Objects.requireNonNullElse(command.getPayload().getChannelId(), "");
                yield isAbsent.test(channel) ? okResponse(JSON, inviteHintJson()) : Response.ok();
            }
            case BlockActionRequest click -> {
                clicks.onClick(click.getPayload());
                yield Response.ok();
            }
            case ViewSubmissionRequest form ->
                clicks.onSubmit(form.getPayload()) ? Response.ok() : okResponse(JSON, MISSING_REASON_JSON);
            case UrlVerificationRequest verification -> okResponse("text/plain", verification.getChallenge());
            default -> Response.ok();
        };
    }

    private static Response okResponse(String type, String body) {
        return Response.builder().statusCode(200).contentType(type).body(body).build();
    }

    /// Slack offers the command in every channel, but lets the bot answer only in channels that it has joined.
    private String inviteHintJson() {
        var answer = new JsonObject();
        answer.addProperty("response_type", "ephemeral");
        answer.addProperty(
                "text",
                "I am not in this channel, so you cannot read my answers here. Say `/invite <@" + self.user()
                        + ">`, and then your command again.");
        return answer.toString();
    }

    private void onSlashCommand(SlashCommandPayload command) {
        if (!self.mayBeOurTeam(command.getTeamId())) {
            return;
        }
        var channel = Objects.requireNonNullElse(command.getChannelId(), "");
        var trigger = Objects.requireNonNullElse(command.getTriggerId(), "");
        var user = Objects.requireNonNullElse(command.getUserId(), "");
        var text = SlackText.toPlainText(Objects.requireNonNullElse(command.getText(), ""), self.user());
        SlackLocation.ofCommand(channel, trigger, user)
                .ifPresent(location ->
                        handler.handle(location.toCommand(text.isEmpty() ? "help" : text, "cmd/" + trigger)));
    }
}
