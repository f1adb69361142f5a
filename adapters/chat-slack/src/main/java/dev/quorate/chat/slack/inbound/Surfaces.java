package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.quorate.chat.slack.api.SlackClient;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.cards.SlackViews;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.delivery.chat.TypedText;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
import dev.quorate.core.port.People;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles what belongs to no card: the message shortcut and its form, command buttons, and the Home tab. Their input
/// becomes the command that the person could have typed with `/quorate`.
public record Surfaces(SlackClient api, Menus menus, MessageHandler handler, ClickReplies replies, Clock clock)
        implements BiConsumer<BotIdentity, JsonObject> {
    private static final Logger LOG = LoggerFactory.getLogger(Surfaces.class);
    private static final Set<String> IN_FORM = Set.of("cluster", "member", "reason");

    @Override
    public void accept(BotIdentity self, JsonObject payload) {
        var user = either(payload, "user");
        var channel = either(payload, "channel");
        var theirs = at(payload, "user.team_id");
        if (!self.mayBeOurs(either(payload, "team")) || !(theirs.isEmpty() || self.mayBeOurs(theirs))) {
            return;
        }
        api.rememberResponseUrl(channel, user, at(payload, "response_url"));
        var location = SlackLocation.ofCommand(channel, at(payload, "trigger_id"), user);
        switch (at(payload, "type")) {
            case "message_action" ->
                location.ifPresent(here -> Thread.startVirtualThread(
                        () -> open(here, IncomingText.typed(at(payload, "message.text"), self.user()))));
            case "view_submission" -> submitted(payload, user);
            case "block_actions" ->
                ButtonId.parseCommand(at(payload, "actions.action_id"))
                        .ifPresent(command -> location.ifPresent(here -> handle(here, command)));
            case "event_callback" -> {
                if (at(payload, "event.type").equals("app_home_opened")
                        && at(payload, "event.tab").equals("home")
                        && !menus.offers().isEmpty()) {
                    Thread.startVirtualThread(() -> home(at(payload, "event.user")));
                }
            }
            default -> {}
        }
    }

    private void open(SlackLocation location, String message) {
        var room = location.toPlace().room();
        var members = menus.candidates().apply(Phrase.Kind.MEMBER, room);
        var known = !overview(location.user()).isEmpty();
        if (!known
                || members.isEmpty()
                || !(api.openModal(
                                location.at(),
                                SlackViews.planRequestForm(
                                        location.channel(),
                                        asks(),
                                        menus.candidates().apply(Phrase.Kind.CLUSTER, room),
                                        members,
                                        message))
                        instanceof Result.Done)) {
            replies.whisper(location, "I cannot open the form here. Type `/quorate help` in a room of the cluster.");
        }
    }

    /// Returns the requests for a plan that take a member and require no field that the form lacks.
    private List<CommandForm> asks() {
        return menus.offers().stream()
                .filter(commandForm -> commandForm.requestsPlan()
                        && commandForm.fields().stream()
                                .anyMatch(field -> field.name().equals("member"))
                        && commandForm.fields().stream()
                                .allMatch(field -> !field.required() || IN_FORM.contains(field.name())))
                .toList();
    }

    private void submitted(JsonObject payload, String user) {
        if (at(payload, "view.callback_id").equals(SlackViews.ASK)) {
            SlackLocation.ofCommand(at(payload, "view.private_metadata"), at(payload, "view.id"), user)
                    .ifPresent(location -> handle(
                            location,
                            filled(payload, "command") + " " + filled(payload, "member") + " on "
                                    + filled(payload, "cluster") + " because " + filled(payload, "reason")));
        }
    }

    private static String filled(JsonObject payload, String input) {
        var path = "view.state.values." + input + "." + input;
        return TypedText.normalize(at(payload, path + ".value") + at(payload, path + ".selected_option.value"));
    }

    private void handle(SlackLocation location, String words) {
        handler.handle(location.toCommand(words, "cmd/" + location.at()));
    }

    private Map<String, List<Card>> overview(String user) {
        return menus.overview().apply(new People.Account(SlackLocation.CHAT, user));
    }

    private void home(String user) {
        var result = api.publishHome(user, SlackViews.homeTab(overview(user), clock.now()));
        if (!(result instanceof Result.Done)) {
            LOG.warn("Slack did not take the Home tab: {}", result);
        }
    }

    /// Commands have `user_id` where interactions have `user.id`.
    private static String either(JsonObject payload, String name) {
        return payload.has(name + "_id") ? at(payload, name + "_id") : at(payload, name + ".id");
    }

    /// Returns the text at this path, or an empty one. A list counts as its first element.
    private static String at(JsonObject json, String path) {
        var names = path.split("\\.", 2);
        if (names.length == 1) {
            return Field.text(json, path);
        }
        var below = json.get(names[0]) instanceof JsonArray list && !list.isEmpty() ? list.get(0) : json.get(names[0]);
        return below instanceof JsonObject object ? at(object, names[1]) : "";
    }
}
