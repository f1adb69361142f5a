package dev.quorate.chat.discord.inbound;

import static dev.quorate.chat.discord.inbound.Listener.DIGEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.cards.ButtonTag;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.discord.fake.Interaction;
import dev.quorate.chat.discord.fake.Person;
import dev.quorate.core.command.FormField;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.delivery.InteractionHandler;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What people do at Discord, and what the handler gets.
@Tag("slow")
final class DiscordListenerTest {
    private static final String ROOM = "1100000000000000001";
    /// The bot is there too; the configuration does not name it.
    private static final String OTHER_GUILD = "900000000000000777";
    private static final String OTHER_ROOM = "1100000000000000777";
    private static final String ALICE = "1000000000000000001";

    private FakeDiscord discord;
    private Listener listener;
    private DiscordGateway gateway;
    private Person alice;

    @BeforeEach
    void connect() throws InterruptedException {
        discord = FakeDiscord.start(new WallClock());
        discord.channel(ROOM);
        discord.stage().guild(OTHER_GUILD);
        discord.stage().channel(OTHER_ROOM, OTHER_GUILD);
        alice = discord.person(ALICE);
        listener = new Listener();
        gateway = listener.gateway(discord, new WallClock());
        gateway.start();
        Await.until("the gateway", () -> gateway.connectionState() instanceof ConnectionState.Ready);
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
    }

    @AfterEach
    void disconnect() {
        gateway.close();
        listener.close();
        discord.close();
    }

    @Test
    void a_mention_is_handled_once_as_it_was_typed() {
        var message = alice.mentions(ROOM, "replace member 10.0.1.2 because disk & <fan> died");

        awaitConnected(1);
        assertThat(listener.heard()).singleElement().satisfies(incoming -> {
            assertThat(incoming.text()).isEqualTo("replace member 10.0.1.2 because disk & <fan> died");
            assertThat(incoming.place())
                    .isEqualTo(DiscordLocation.atTopLevel(ROOM, message, ALICE).toPlace());
            assertThat(incoming.account().toString()).isEqualTo("discord:" + ALICE);
            assertThat(incoming.manner()).isEqualTo(Addressing.ADDRESSED);
            assertThat(incoming.delivery()).contains("msg/" + message);
        });
        assertNothingForbidden();
    }

    @Test
    void a_mention_of_the_role_that_has_the_name_of_the_bot_is_a_mention_of_the_bot() {
        alice.writes(ROOM, "<@&" + FakeDiscord.BOT_ROLE + "> <@" + FakeDiscord.BOT_USER + "> health");
        awaitConnected(1);
        assertThat(listener.texts()).containsExactly("health");
        assertThat(listener.heard().getFirst().manner()).isEqualTo(Addressing.ADDRESSED);
    }

    /// Discord hides the text of messages that do not mention the bot itself.
    @Test
    void whoever_mentions_the_role_alone_is_told_what_to_do() {
        alice.writes(ROOM, "<@&" + FakeDiscord.BOT_ROLE + "> health");
        Await.until(
                "an answer",
                () -> discord.messages(ROOM).stream()
                        .anyMatch(message ->
                                FakeDiscord.readsWithoutEmbeds(message).contains("You mentioned my role")));
        assertThat(listener.texts()).isEmpty();
    }

    @Test
    void talk_programs_and_discord_itself_are_not_handled() {
        alice.writes(ROOM, "approve ab12");
        discord.stage().webhookWrites(ROOM, "alerts", "<@" + FakeDiscord.BOT_USER + "> approve ab12");
        discord.stage().discordSays(ROOM, 7, "<@" + FakeDiscord.BOT_USER + "> approve ab12");
        discord.person("1000000000000000002");
        discord.stage().user("1000000000000000002", user -> user.put("bot", true));
        discord.person("1000000000000000002").mentions(ROOM, "approve ab12");
        alice.mentions(ROOM, "health");

        awaitConnected(1);
        assertThat(listener.texts()).containsExactly("health");
        assertNothingForbidden();
    }

    @Test
    void a_direct_message_is_private_and_needs_no_mention() {
        alice.writesDirectly("members");

        awaitConnected(1);
        assertThat(listener.heard().getFirst().manner()).isEqualTo(Addressing.PRIVATE);
        assertThat(DiscordLocation.of(listener.heard().getFirst().place())
                        .orElseThrow()
                        .isDirect())
                .isTrue();
    }

    @Test
    void messages_of_a_guild_that_is_not_served_are_not_handled() {
        alice.mentions(OTHER_ROOM, "approve ab12");
        alice.mentions(ROOM, "health");

        awaitConnected(1);
        assertThat(listener.texts()).containsExactly("health");
    }

    @Test
    void each_command_filled_in_is_parsed_as_its_sentence() {
        var filled = new HashMap<String, Integer>();
        var paths = new HashMap<String, String>();
        for (var command : new SlashCommandTree(Listener.grammar().listCommandForms()).guildCommands()) {
            paths.put(command.getName().replace("quorate-", ""), "quorate-");
            command.getSubcommands().forEach(sub -> paths.put(sub.getName(), "quorate "));
        }
        for (var commandForm : Listener.grammar().listCommandForms()) {
            var values = new ArrayList<Object>();
            var map = new HashMap<String, String>();
            commandForm.fields().forEach(field -> {
                map.put(field.name(), sample(field));
                values.add(field.name());
                values.add(sample(field));
            });
            var name = commandForm.leadingWords().replace(' ', '-');
            var used = alice.commands(ROOM, paths.getOrDefault(name, "quorate more ") + name, values.toArray());
            used.awaitAnswer();
            filled.merge(commandForm.toCommandText(map), 1, Integer::sum);
        }

        assertThat(listener.texts()).containsExactlyInAnyOrderElementsOf(filled.keySet());
        for (var text : listener.texts()) {
            assertThat(Listener.grammar().parse(text)).as(text).isNotInstanceOf(ParsedCommand.NotUnderstood.class);
        }
        assertThat(listener.heard()).extracting(IncomingMessage::manner).containsOnly(Addressing.ADDRESSED);
        assertNothingForbidden();
    }

    @Test
    void a_command_is_acknowledged_to_its_person_alone() {
        var used = alice.commands(ROOM, "quorate replace-member", "member", "10.0.1.2");

        assertThat(used.awaitAnswer().path("type").asInt()).isEqualTo(4);
        assertThat(listener.heard().getFirst().place())
                .isEqualTo(DiscordLocation.ofCommand(ROOM, used.id(), ALICE).toPlace());
        assertThat(discord.whispers(ROOM))
                .singleElement()
                .satisfies(whisper ->
                        assertThat(whisper.path("content").asText()).isEqualTo("I read: `replace member 10.0.1.2`"));
        assertThat(discord.messages(ROOM)).isEmpty();
        assertNothingForbidden();
    }

    @Test
    void an_option_offers_what_is_known_while_somebody_types() {
        var typing = alice.completes(ROOM, "quorate recover-cluster-from", "cluster", "prod", "member", "10.");

        var choices = typing.awaitAnswer();
        assertThat(choices.path("type").asInt()).isEqualTo(8);
        assertThat(choices.path("data").path("choices")).singleElement().satisfies(choice -> {
            assertThat(choice.path("value").asText()).isEqualTo("10.0.1.2");
            assertThat(choice.path("name").asText()).isEqualTo("MEMBER in discord:" + ROOM + " of prod, 10.");
        });
        assertThat(listener.heard()).isEmpty();
        assertNothingForbidden();
    }

    @Test
    void a_press_counts_only_on_the_current_card() {
        var card = alice.writes(ROOM, "the card");
        var copy = alice.writes(ROOM, "a copy of it");
        listener.addCard(DIGEST, ROOM, card);

        press(card, ButtonId.STOP).awaitAnswer();
        assertThat(refusal(press(copy, ButtonId.STOP))).isEqualTo(ButtonId.NOT_ON_CARD_TEXT);
        assertThat(refusal(alice.forges(ROOM, card, "stop:" + "0".repeat(64)))).isEqualTo(ButtonId.NOT_ON_CARD_TEXT);
        assertThat(refusal(alice.forges(ROOM, card, "stop"))).isEqualTo(ButtonId.NOT_ON_CARD_TEXT);

        assertThat(listener.heard()).singleElement().satisfies(incoming -> {
            assertThat(incoming.text()).isEqualTo("stop " + DIGEST);
            assertThat(incoming.place())
                    .isEqualTo(DiscordLocation.inThread(ROOM, card, ALICE).toPlace());
        });
        assertNothingForbidden();
    }

    @Test
    void a_press_on_a_card_that_has_just_arrived_counts() {
        var card = alice.writes(ROOM, "the card");
        listener.hasJustArrived(DIGEST, ROOM, card);
        press(card, ButtonId.STOP);

        awaitConnected(1);
        assertThat(listener.texts()).containsExactly("stop " + DIGEST);
        assertNothingForbidden();
    }

    @Test
    void an_approval_opens_a_form_and_only_its_submission_decides() {
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);

        var opened = press(card, ButtonId.APPROVE);
        assertThat(opened.awaitAnswer().path("type").asInt()).isEqualTo(9);
        assertThat(listener.heard()).isEmpty();
        alice.submits(opened, Map.of("reason", "read\nit", "cluster", "prod eu"))
                .awaitAnswer();

        assertThat(listener.texts()).containsExactly("approve " + DIGEST + " on prod_eu because read it");
        assertNothingForbidden();
    }

    @Test
    void a_form_that_outlived_its_card_says_nothing() {
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);
        var opened = press(card, ButtonId.DENY);
        opened.awaitAnswer();
        listener.addCard(DIGEST, ROOM, alice.writes(ROOM, "the card, posted anew"));

        assertThat(refusal(alice.submits(opened, Map.of("reason", "no")))).isEqualTo(ButtonId.NOT_ON_CARD_TEXT);
        assertThat(listener.heard()).isEmpty();
    }

    @Test
    void a_run_is_given_up_only_with_the_word() {
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);

        var opened = press(card, ButtonId.ABORT);
        opened.awaitAnswer();
        assertThat(refusal(alice.submits(opened, Map.of("sure", "well"))))
                .isEqualTo(DiscordClickHandler.UNCONFIRMED_REPLY);
        var again = press(card, ButtonId.ABORT);
        again.awaitAnswer();
        alice.submits(again, Map.of("sure", "abort")).awaitAnswer();

        assertThat(listener.texts()).containsExactly("abort " + DIGEST);
    }

    @Test
    void a_plan_that_the_card_does_not_show_has_to_be_read_and_is_not_posted_with_each_press() {
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);

        var opened = press(card, ButtonId.APPROVE_AFTER_READING);
        assertThat(opened.awaitAnswer().path("type").asInt()).isEqualTo(9);
        assertThat(listener.asides()).isEmpty();
        press(card, ButtonId.PLAN).awaitAnswer();
        assertThat(listener.asides()).containsExactly("show " + DIGEST + " to " + ALICE);
        assertThat(listener.heard()).isEmpty();
    }

    @Test
    void elsewhere_and_by_an_app_of_ones_own_nothing_is_handled() {
        discord.stage().foreignGuild("900000000000000999");
        discord.stage().channel("1100000000000000999", "900000000000000999");
        discord.stage().conversationOfOthers("1100000000000000888");
        for (var channel : new String[] {"1100000000000000999", "1100000000000000888", OTHER_ROOM}) {
            var message = alice.writes(channel, "the card");
            listener.addCard(DIGEST, channel, message);
            assertThat(refusal(alice.forges(channel, message, tag(ButtonId.STOP))))
                    .isEqualTo(ButtonId.NOT_ON_CARD_TEXT);
        }
        assertThat(listener.texts()).noneMatch(text -> text.contains(DIGEST));
    }

    @Test
    void what_arrives_twice_has_one_effect() {
        discord.faults().doubled(true);
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);
        press(card, ButtonId.STOP).awaitAnswer();
        alice.commands(ROOM, "quorate health").awaitAnswer();
        alice.mentions(ROOM, "members");

        awaitConnected(3);
        assertThat(listener.texts()).containsExactlyInAnyOrder("stop " + DIGEST, "health", "members");
    }

    @Test
    void a_mention_that_cannot_be_written_down_is_answered_so() {
        listener.effort(() -> {
            throw new IllegalStateException("disk full");
        });
        var mention = alice.mentions(ROOM, "health");

        Await.until("a reply", () -> discord.messages(ROOM).size() > 1);
        assertThat(discord.messages(ROOM)).last().satisfies(reply -> {
            assertThat(reply.path("content").asText()).isEqualTo(InteractionHandler.STORE_FAILED_REPLY);
            assertThat(reply.path("message_reference").path("message_id").asText())
                    .isEqualTo(mention);
        });
        assertNothingForbidden();
    }

    @Tag("long")
    @Tag("chats")
    @Test
    void a_thousand_presses_are_handled_and_acknowledged() {
        var card = alice.writes(ROOM, "the card");
        listener.addCard(DIGEST, ROOM, card);
        var presses = new ArrayList<Interaction>();
        for (var count = 0; count < 1_000; count++) {
            var pressed = press(card, ButtonId.RECHECK);
            presses.add(pressed);
            if (count % 8 == 7) {
                pressed.awaitAnswer();
            }
        }
        presses.forEach(Interaction::awaitAnswer);

        assertThat(listener.heard()).hasSize(1_000);
        assertNothingForbidden();
    }

    private Interaction press(String message, ButtonId button) {
        return alice.forges(ROOM, message, tag(button));
    }

    private static String tag(ButtonId button) {
        return new ButtonTag(button, DIGEST).customId();
    }

    private static String refusal(Interaction pressed) {
        JsonNode answer = pressed.awaitAnswer();
        assertThat(answer.path("type").asInt()).isEqualTo(4);
        assertThat(answer.path("data").path("flags").asInt() & 64).isEqualTo(64);
        return answer.path("data").path("content").asText();
    }

    private static String sample(FormField field) {
        return switch (field.kind()) {
            case MEMBER, ADDRESS -> "10.0.1.2";
            case MEMBERS -> "10.0.1.3, 10.0.1.4";
            case NAME -> "node4";
            case SNAPSHOT -> "prod-1.db";
            case CLUSTER -> "prod";
            case PLAN, RUN -> "7f3a91c2";
            case COMMAND -> "replace member 10.0.1.2";
            case REASON -> "its disk died";
            case TIME, PERIOD, VALUE -> "2h";
            case KEYS -> "/registry/";
            case STEP -> "3";
            case VERSION -> "3.6";
        };
    }

    private void awaitConnected(int count) {
        Await.until("something heard", () -> listener.heard().size() >= count);
    }

    private void assertNothingForbidden() {
        discord.awaitAnswers();
        assertThat(discord.violations()).isEmpty();
    }
}
