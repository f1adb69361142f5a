package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.quorate.chat.slack.api.SlackClient;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.cards.SlackViews;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.FormField;
import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles what belongs to no card: the message shortcut and its form, command buttons, and the Home tab. Their input
/// becomes the command that the person could have typed with `/quorate`.
public record ShortcutAndHomeHandler(
        SlackClient api, SlackMenus menus, MessageHandler handler, ClickReplies replies, Clock clock)
        implements BiConsumer<BotIdentity, JsonObject> {
    private static final Logger LOG = LoggerFactory.getLogger(ShortcutAndHomeHandler.class);
    private static final Set<String> FORM_FIELDS = Set.of("cluster", "member", "reason");

    @Override
    public void accept(BotIdentity self, JsonObject payload) {
        var user = idOf(payload, "user");
        var channel = idOf(payload, "channel");
        var theirs = textAt(payload, "user.team_id");
        if (!self.mayBeOurTeam(idOf(payload, "team")) || !(theirs.isEmpty() || self.mayBeOurTeam(theirs))) {
            return;
        }
        api.rememberResponseUrl(channel, user, textAt(payload, "response_url"));
        var location = SlackLocation.ofCommand(channel, textAt(payload, "trigger_id"), user);
        switch (textAt(payload, "type")) {
            case "message_action" ->
                location.ifPresent(here -> Thread.startVirtualThread(() ->
                        openRequestForm(here, SlackText.toPlainText(textAt(payload, "message.text"), self.user()))));
            case "view_submission" -> onSubmit(payload, user);
            case "block_actions" ->
                ButtonId.parseCommand(textAt(payload, "actions.action_id"))
                        .ifPresent(command -> location.ifPresent(here -> handle(here, command)));
            case "event_callback" -> {
                if (textAt(payload, "event.type").equals("app_home_opened")
                        && textAt(payload, "event.tab").equals("home")
                        && !menus.offers().isEmpty()) {
                    Thread.startVirtualThread(() -> publishHome(textAt(payload, "event.user")));
                }
            }
            default -> {}
        }
    }

    private void openRequestForm(SlackLocation location, String message) {
        var room = location.toPlace().room();
        var members = menus.candidates().apply(Phrase.Kind.MEMBER, room);
        var known = !overviewFor(location.user()).isEmpty();
        if (known && !members.isEmpty()) {
            var clusters = menus.candidates().apply(Phrase.Kind.CLUSTER, room);
            var form = SlackViews.planRequestForm(location.channel(), commandsForForm(), clusters, members, message);
            if (api.openModal(location.at(), form) instanceof Result.Done) {
                return;
            }
        }
        replies.replyPrivately(location, "I cannot open the form here. Type `/quorate help` in a room of the cluster.");
    }

    /// Returns the requests for a plan that take a member and require no field that the form lacks.
    private List<CommandForm> commandsForForm() {
        return menus.offers().stream()
                .filter(CommandForm::requestsPlan)
                .filter(offer -> offer.fields().stream().map(FormField::name).anyMatch("member"::equals))
                .filter(offer -> offer.fields().stream()
                        .allMatch(field -> !field.required() || FORM_FIELDS.contains(field.name())))
                .toList();
    }

    private void onSubmit(JsonObject payload, String user) {
        if (textAt(payload, "view.callback_id").equals(SlackViews.REQUEST_FORM)) {
            var words = inputValue(payload, "command") + " " + inputValue(payload, "member") + " on "
                    + inputValue(payload, "cluster") + " because " + inputValue(payload, "reason");
            SlackLocation.ofCommand(textAt(payload, "view.private_metadata"), textAt(payload, "view.id"), user)
                    .ifPresent(location -> handle(location, words));
        }
    }

    private static String inputValue(JsonObject payload, String input) {
        var path = "view.state.values." + input + "." + input;
        return ChatInputNormalizer.normalize(
                textAt(payload, path + ".value") + textAt(payload, path + ".selected_option.value"));
    }

    private void handle(SlackLocation location, String words) {
        handler.handle(location.toCommand(words, "cmd/" + location.at()));
    }

    private Map<String, List<Card>> overviewFor(String user) {
        return menus.overview().apply(People.Account.ofId(SlackLocation.CHAT_NAME, user));
    }

    private void publishHome(String user) {
        var result = api.publishHome(user, SlackViews.homeTab(overviewFor(user), clock.now()));
        if (!(result instanceof Result.Done)) {
            LOG.warn("Slack did not take the Home tab: {}", result);
        }
    }

    /// Commands have `user_id` where interactions have `user.id`.
    private static String idOf(JsonObject payload, String name) {
        return payload.has(name + "_id") ? textAt(payload, name + "_id") : textAt(payload, name + ".id");
    }

    /// Returns the text at this path, or an empty one. A list counts as its first element.
    private static String textAt(JsonObject json, String path) {
        var names = path.split("\\.", 2);
        if (names.length == 1) {
            return JsonFields.getText(json, path);
        }
        var below = json.get(names[0]) instanceof JsonArray list && !list.isEmpty() ? list.get(0) : json.get(names[0]);
        return below instanceof JsonObject object ? textAt(object, names[1]) : "";
    }
}
