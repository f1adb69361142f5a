package dev.quorate.chat.slack.inbound;

import static dev.quorate.chat.slack.inbound.Listener.DIGEST;
import static dev.quorate.chat.slack.inbound.Listener.STATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.slack.api.Slack;
import com.slack.api.SlackConfig;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.fake.Person;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What people do at Slack, and what the handler gets, over Socket Mode.
@Tag("slow")
final class SocketTransportTest {
    private static final String ROOM = "C024BE91L";
    private static final String CARD = "1712345678.000100";

    private FakeSlack slack;
    private Listener listener;
    private SlackTransport transport;
    private Person alice;

    @BeforeEach
    void connect() throws InterruptedException {
        slack = FakeSlack.start(new WallClock());
        listener = new Listener();
        alice = slack.person("U024BE7LH");
        slack.channel(ROOM, alice.id());
        transport =
                listener.inbound(slack, new WallClock()).socketTransport(FakeSlack.APP_TOKEN, DirectNetwork.INSTANCE);
        transport.start();
        awaitReady();
    }

    @AfterEach
    void disconnect() {
        transport.close();
        slack.close();
    }

    @Test
    void a_mention_is_handled_once_as_it_was_typed() {
        var ts = alice.mentions(ROOM, "replace member 10.0.1.2 because disk & <fan> died");

        slack.awaitAcknowledgements();
        assertThat(listener.heard()).singleElement().satisfies(incoming -> {
            assertThat(incoming.text()).isEqualTo("replace member 10.0.1.2 because disk & <fan> died");
            assertThat(incoming.place())
                    .isEqualTo(SlackLocation.atTopLevel(ROOM, ts, alice.id())
                            .orElseThrow()
                            .toPlace());
            assertThat(incoming.account().toString()).isEqualTo("slack:" + alice.id());
            assertThat(incoming.manner()).isEqualTo(Addressing.ADDRESSED);
            assertThat(incoming.delivery()).get().asString().startsWith("Ev");
        });
        assertNothingForbidden();
    }

    @Test
    void below_a_root_only_our_own_threads_are_overheard() {
        listener.joins(ROOM, CARD);
        alice.writes(ROOM, CARD, "deny ab12 because no");
        alice.writes(ROOM, "1712345678.000200", "deny ab12 because not here");
        alice.writes(ROOM, "", "deny ab12 because nobody asked");
        alice.mentionsBelow(ROOM, CARD, "health");

        slack.awaitAcknowledgements();
        assertThat(listener.heard())
                .extracting(IncomingMessage::text, IncomingMessage::manner)
                .containsExactlyInAnyOrder(
                        org.assertj.core.groups.Tuple.tuple("deny ab12 because no", Addressing.OVERHEARD),
                        org.assertj.core.groups.Tuple.tuple("health", Addressing.ADDRESSED));
        assertThat(listener.heard())
                .extracting(IncomingMessage::place)
                .containsOnly(SlackLocation.inThread(ROOM, CARD, alice.id())
                        .orElseThrow()
                        .toPlace());
        assertNothingForbidden();
    }

    @Test
    void direct_messages_are_private_and_commands_leave_no_message() {
        alice.writesDirectly("health");
        alice.commands(ROOM, "members");
        alice.commands(ROOM, "");

        slack.awaitAcknowledgements();
        assertThat(listener.heard())
                .extracting(IncomingMessage::text, IncomingMessage::manner)
                .containsExactlyInAnyOrder(
                        org.assertj.core.groups.Tuple.tuple("health", Addressing.PRIVATE),
                        org.assertj.core.groups.Tuple.tuple("members", Addressing.ADDRESSED),
                        org.assertj.core.groups.Tuple.tuple("help", Addressing.ADDRESSED));
        assertThat(listener.heard().stream()
                        .filter(incoming -> incoming.manner() == Addressing.ADDRESSED)
                        .map(incoming -> SlackLocation.of(incoming.place()).map(SlackLocation::kind)))
                .containsOnly(Optional.of(SlackLocation.Kind.COMMAND));
        assertNothingForbidden();
    }

    /// In such a channel, Slack shows only our response to the command itself.
    @Test
    void a_command_where_the_bot_is_no_member_is_answered_with_how_to_invite_it() {
        slack.channel(Listener.ELSEWHERE, alice.id());
        var answer = alice.commands(Listener.ELSEWHERE, "stop").awaitAnswer();
        assertThat(answer.toString())
                .contains("ephemeral", "I am not in this channel", "/invite <@" + FakeSlack.BOT_USER);
        assertThat(listener.texts()).containsExactly("stop");
        assertThat(alice.commands(ROOM, "health").awaitAnswer().toString()).doesNotContain("invite");
        assertNothingForbidden();
    }

    @Test
    void programs_edits_and_strangers_are_acknowledged_and_not_handled() {
        alice.happens(event("\"subtype\":\"bot_message\",\"bot_id\":\"B1\""));
        alice.happens(event("\"bot_id\":\"B1\""));
        alice.happens(event("\"app_id\":\"A1\""));
        alice.happens(event("\"subtype\":\"message_changed\",\"message\":{}"));
        alice.happens(event("\"edited\":{\"user\":\"U024BE7LH\"}"));
        alice.happens(event("\"user_team\":\"T0OTHER\""));
        alice.happens(event("\"source_team\":\"T0OTHER\""));
        alice.happens(event("\"user\":\"" + FakeSlack.BOT_USER + "\""));
        alice.happens(event("\"user\":\"not an id\""));
        alice.happens(JsonParser.parseString("{\"type\":\"team_join\"}").getAsJsonObject());
        slack.changeUser(alice.id(), user -> user.addProperty("team_id", "T0OTHER"));
        alice.mentions(ROOM, "health");
        alice.commands(ROOM, "health");

        slack.awaitAcknowledgements();
        assertThat(listener.heard()).isEmpty();
        assertNothingForbidden();
    }

    @Test
    void odd_envelopes_are_acknowledged_and_odder_ones_do_no_harm() {
        alice.happens(new JsonObject());
        slack.saysOddly("no json");
        slack.saysOddly("{\"type\":7}");
        slack.saysOddly("[]");
        alice.mentions(ROOM, "health");

        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("health");
        assertNothingForbidden();
    }

    @Test
    void a_click_is_handled_where_the_card_is_and_nowhere_else() {
        listener.addCard(DIGEST, ROOM, CARD);
        alice.forges(ROOM, CARD, "approve", DIGEST);
        alice.forges(ROOM, "1712345678.000200", "approve", DIGEST);
        alice.forges("C024BE91M", CARD, "approve", DIGEST);
        alice.forges(ROOM, CARD, "approve", STATED);
        alice.forges(ROOM, CARD, "approve", "ab12");
        alice.forges(ROOM, CARD, "nonsense", DIGEST);
        alice.forges(ROOM, CARD, "plan", DIGEST);

        slack.awaitAcknowledgements();
        assertThat(listener.heard()).singleElement().satisfies(incoming -> {
            assertThat(incoming.text()).isEqualTo("approve " + DIGEST);
            assertThat(incoming.place())
                    .isEqualTo(SlackLocation.inThread(ROOM, CARD, alice.id())
                            .orElseThrow()
                            .toPlace());
        });
        assertThat(listener.asides()).contains("show " + DIGEST + " to " + alice.id());
        assertThat(listener.asides())
                .filteredOn(line -> line.startsWith("whisper"))
                .hasSize(4);
        assertNothingForbidden();
    }

    @Test
    void a_click_on_a_card_that_has_just_arrived_counts() {
        listener.hasJustArrived(DIGEST, ROOM, CARD);
        alice.forges(ROOM, CARD, "stop", DIGEST);

        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("stop " + DIGEST);
        assertNothingForbidden();
    }

    @Test
    void a_click_that_slack_delivers_twice_is_answered_once() {
        listener.addCard(DIGEST, ROOM, CARD);
        slack.faults().doubled(true);
        alice.forges(ROOM, CARD, "plan", DIGEST);
        alice.forges(ROOM, CARD, "deny", DIGEST);
        alice.forges(ROOM, "1712345678.000200", "stop", DIGEST);

        slack.awaitAcknowledgements();
        Await.until("a form", () -> slack.lastView().isPresent());
        assertThat(listener.asides().stream().map(line -> line.substring(0, line.indexOf(' '))))
                .containsExactlyInAnyOrder("show", "whisper");
        assertNothingForbidden();
    }

    @Test
    void a_denial_asks_for_its_reason_and_takes_it_in_one_line() {
        listener.addCard(DIGEST, ROOM, CARD);
        alice.forges(ROOM, CARD, "deny", DIGEST);
        Await.until("a form", () -> slack.lastView().isPresent());
        var view = slack.lastView().orElseThrow();

        var empty = alice.submits(view, Map.of("reason", " \n "));
        assertThat(empty.awaitAnswer().toString()).contains("\"response_action\":\"errors\"");
        var full = alice.submits(view, Map.of("reason", "not\nnow\u202e\u0000 please"));
        assertThat(full.awaitAnswer().toString()).isEqualTo("{}");

        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("deny " + DIGEST + " because not now   please");
        assertNothingForbidden();
    }

    @Test
    void no_button_of_a_card_falls_silent() {
        listener.addCard(DIGEST, ROOM, CARD);
        for (var button : ButtonId.values()) {
            alice.forges(ROOM, CARD, button.id(), DIGEST);
        }

        slack.awaitAcknowledgements();
        Await.until("the form of a denial", () -> slack.lastView().isPresent());
        assertThat(listener.asides()).containsExactly("show " + DIGEST + " to " + alice.id());
        assertThat(listener.texts().stream().map(text -> text.substring(0, text.indexOf(' '))))
                .containsExactlyInAnyOrder(
                        "approve", "approve", "approve", "explain", "recheck", "stop", "resume", "retry", "abort");
        assertNothingForbidden();
    }

    @ParameterizedTest
    @EnumSource(names = {"APPROVE", "APPROVE_IN_WORDS", "APPROVE_AFTER_READING"})
    void an_approval_that_must_state_something_asks_for_it(ButtonId button) {
        listener.addCard(STATED, ROOM, CARD);
        alice.forges(ROOM, CARD, button.id(), STATED);
        Await.until("a form", () -> slack.lastView().isPresent());
        alice.submits(slack.lastView().orElseThrow(), Map.of("reason", "its disk was wiped", "cluster", "prod-eu"));

        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("approve " + STATED + " on prod-eu because its disk was wiped");
    }

    @Test
    void a_form_that_does_not_open_says_what_to_do_instead() {
        listener.addCard(DIGEST, ROOM, CARD);
        slack.faults().only("views.open");
        slack.faults().serverErrors(1);
        alice.forges(ROOM, CARD, "deny", DIGEST);

        Await.until("a whisper", () -> !listener.asides().isEmpty());
        assertThat(listener.asides()).singleElement().asString().contains("type `deny ab12ab12 because ...`");
    }

    @Test
    void what_could_not_be_kept_is_not_acknowledged_and_comes_again() {
        var tries = new AtomicInteger();
        listener.effort(() -> {
            if (tries.getAndIncrement() == 0) {
                throw new IllegalStateException("the store is away");
            }
        });
        alice.writesDirectly("health");
        Await.until("the first delivery", () -> tries.get() > 0);
        slack.timesOut();
        Await.until("a second delivery", () -> !listener.heard().isEmpty());
        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("health");
        assertThat(slack.violations()).singleElement().asString().contains("not acknowledged in time");
    }

    @Test
    void it_comes_back_after_a_cut_and_when_slack_asks_and_loses_nothing() {
        for (var round = 0; round < 3; round++) {
            slack.cutSockets();
            alice.mentions(ROOM, "health " + round);
            awaitReady();
            slack.refreshSockets();
            alice.mentions(ROOM, "members " + round);
            Await.until("a new socket", () -> slack.openSockets() == 1);
        }

        Await.until("all of it", () -> Map.copyOf(byDelivery()).size() == 6);
        slack.awaitAcknowledgements();
        assertNothingForbidden();
    }

    @Test
    void an_outage_and_429s_are_sat_out() {
        slack.faults().outage(true);
        slack.cutSockets();
        Await.until("the loss", () -> transport.connectionState() instanceof ConnectionState.Connecting);
        slack.faults().slowDown(2, 1);
        slack.faults().outage(false);

        awaitReady();
        alice.mentions(ROOM, "health");
        slack.awaitAcknowledgements();
        assertThat(listener.texts()).containsExactly("health");
        assertNothingForbidden();
    }

    /// The responses are a proxy's page, an empty body, and JSON without the requested fields.
    @ParameterizedTest
    @ValueSource(strings = {"auth.test", "apps.connections.open"})
    void answers_that_are_not_slacks_are_sat_out(String method) {
        transport.close();
        slack.faults().only(method);
        slack.faults().answerOddly("<html>Blocked</html>", "", "{\"ok\":true}");

        transport =
                listener.inbound(slack, new WallClock()).socketTransport(FakeSlack.APP_TOKEN, DirectNetwork.INSTANCE);
        transport.start();
        awaitReady();
    }

    @Test
    void a_socket_whose_handshake_is_not_answered_is_hung_up() throws Exception {
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var session = new SocketSession(
                    DirectNetwork.INSTANCE, "ws://127.0.0.1:" + mute.getLocalPort(), intake(), 16, _ -> false);
            assertThat(session.connectAndAwaitHello(Duration.ofMillis(500))).isFalse();

            session.drainAndClose(Duration.ZERO);
            try (var accepted = mute.accept()) {
                accepted.setSoTimeout((int) Await.DEADLINE.toMillis());
                assertThatCode(accepted.getInputStream()::readAllBytes).doesNotThrowAnyException();
            }
        }
    }

    /// A library may swallow an interrupt.
    @Test
    void a_connection_that_is_closed_opens_no_socket_even_if_the_interrupt_is_swallowed() throws Exception {
        transport.close();
        var introduced = new CountDownLatch(1);
        transport = new SocketTransport(
                DirectNetwork.INSTANCE,
                greeting(),
                _ -> {
                    introduced.countDown();
                    swallowAnInterrupt();
                    return intake();
                },
                new WallClock(),
                SocketTransport.PING_INTERVAL);
        transport.start();
        Await.latch("the introduction", introduced);
        var calls = slack.calls();

        transport.close();
        assertThat(slack.calls()).isEqualTo(calls);
    }

    @Test
    void a_connection_that_is_closed_while_it_waits_for_hello_leaves_no_socket_behind() {
        transport.close();
        Await.until("no socket", () -> slack.openSockets() == 0);
        slack.faults().mute(true);
        transport =
                listener.inbound(slack, new WallClock()).socketTransport(FakeSlack.APP_TOKEN, DirectNetwork.INSTANCE);
        transport.start();
        Await.until("a socket", () -> slack.openSockets() == 1);

        transport.close();
        Await.until("no socket", () -> slack.openSockets() == 0);
    }

    @Test
    void a_revoked_token_is_said_with_what_to_do() {
        slack.faults().revoke(FakeSlack.APP_TOKEN);
        slack.cutSockets();

        Await.until("the refusal", () -> transport.connectionState() instanceof ConnectionState.Refused);
        assertThat(transport.connectionState().text())
                .contains("apps.connections.open", "invalid_auth", "app-token-file");
    }

    /// After Socket Mode is turned off and on again, the bot must receive messages without a restart.
    @Test
    void what_an_administrator_sets_right_needs_no_new_start() {
        transport.close();
        transport = listener.inbound(slack, new SettableClock(new WallClock().now()))
                .socketTransport(FakeSlack.APP_TOKEN, DirectNetwork.INSTANCE);
        transport.start();
        awaitReady();
        slack.faults().revoke(FakeSlack.APP_TOKEN);
        slack.cutSockets();
        Await.until("the refusal", () -> transport.connectionState() instanceof ConnectionState.Refused);

        slack.faults().restore(FakeSlack.APP_TOKEN);
        awaitReady();
    }

    @Test
    void a_socket_that_ends_before_the_next_one_is_greeted_is_no_connection() {
        slack.faults().mute(true);
        slack.refreshSockets();
        Await.until("the next socket", () -> slack.openSockets() == 2);
        slack.cutSockets();
        Await.until("the loss", () -> transport.connectionState() instanceof ConnectionState.Connecting);

        slack.faults().mute(false);
        awaitReady();
    }

    @Test
    void changed_accounts_are_told() {
        alice.happens(JsonParser.parseString("{\"type\":\"user_change\",\"user\":{\"id\":\"U1\"}}")
                .getAsJsonObject());

        slack.awaitAcknowledgements();
        assertThat(listener.changed()).containsExactly("U1");
    }

    /// Sends 500 deliveries, each twice. The first is stored only when eight others are, so it must not hold them up.
    @Test
    void deliveries_are_stored_side_by_side_and_copies_have_the_same_delivery() {
        var begun = new AtomicInteger();
        listener.effort(() -> {
            if (begun.getAndIncrement() == 0) {
                Await.until("other deliveries", () -> listener.heard().size() >= 8);
            }
        });
        slack.faults().doubled(true);
        for (var at = 0; at < 500; at++) {
            alice.commands(ROOM, "health");
        }
        slack.awaitAcknowledgements();
        Await.until("every copy", () -> listener.heard().size() >= 1_000);

        assertThat(byDelivery())
                .hasSize(500)
                .allSatisfy((_, times) -> assertThat(times).isEqualTo(2));
        assertThat(slack.deliveries()).hasSize(1_000);
        assertNothingForbidden();
    }

    @Test
    void a_socket_whose_pong_waits_behind_busy_handlers_is_not_taken_for_dead() throws Exception {
        transport.close();
        Await.until("no socket", () -> slack.openSockets() == 0);
        var mayGoOn = new CountDownLatch(1);
        listener.effort(() -> Await.latch("the end of the ping", mayGoOn));
        var address = ((Result.Done<String>) greeting().fetchSocketUrl()).value();
        var session = new SocketSession(DirectNetwork.INSTANCE, address, intake(), 1, _ -> false);
        try {
            assertThat(session.connectAndAwaitHello(Await.DEADLINE)).isTrue();
            Await.until("a socket", () -> slack.openSockets() == 1);
            for (var at = 0; at < 3; at++) {
                alice.commands(ROOM, "health");
            }

            assertThat(session.answersPing()).isTrue();

            mayGoOn.countDown();
            slack.awaitAcknowledgements();
            assertThat(listener.heard()).hasSize(3);
            slack.cutSockets();
            Await.until("no answer", () -> !session.answersPing());
        } finally {
            mayGoOn.countDown();
            session.drainAndClose(Duration.ZERO);
        }
    }

    private Map<String, Integer> byDelivery() {
        var times = new HashMap<String, Integer>();
        listener.heard().forEach(incoming -> times.merge(incoming.delivery().orElseThrow(), 1, Integer::sum));
        return times;
    }

    /// Returns a message from alice in the room; `fields` replace or add to its fields.
    private JsonObject event(String fields) {
        var event = JsonParser.parseString("{\"type\":\"app_mention\",\"user\":\"" + alice.id()
                        + "\",\"text\":\"health\",\"ts\":\"1712345678.000300\",\"channel\":\"" + ROOM + "\"}")
                .getAsJsonObject();
        JsonParser.parseString("{" + fields + "}")
                .getAsJsonObject()
                .entrySet()
                .forEach(entry -> event.add(entry.getKey(), entry.getValue()));
        return event;
    }

    private static void swallowAnInterrupt() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            // The interrupt is swallowed on purpose.
        }
    }

    private Slack sdk() {
        var config = new SlackConfig();
        config.setMethodsEndpointUrlPrefix(slack.apiUrl());
        return Slack.getInstance(config);
    }

    private InboundApi greeting() {
        return new InboundApi(sdk(), FakeSlack.BOT_TOKEN, Optional.of(FakeSlack.APP_TOKEN));
    }

    private BoltBridge intake() {
        return listener.inbound(slack, new WallClock())
                .bridgeFactory(greeting())
                .apply(new BotIdentity(FakeSlack.BOT_USER, FakeSlack.TEAM, ""));
    }

    private void awaitReady() {
        Await.until("ready", () -> transport.connectionState() instanceof ConnectionState.Ready);
    }

    private void assertNothingForbidden() {
        assertThat(slack.violations()).isEmpty();
    }
}
