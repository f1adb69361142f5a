package dev.quorate.chat.discord.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.delivery.chat.ChatClient.OwnMessage;
import dev.quorate.core.delivery.chat.ChatClient.Post;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what the sender relies on under every fault between the bot and Discord: an attempt either reports its
/// outcome, or reading back reveals it.
@Tag("long")
@Tag("chats")
final class ClientFaultsTest {
    private static final String ROOM = "1100000000000000001";
    private static final int ENTRIES = 400;
    private static final long SEED = 20_261_123;
    private static final Duration BETWEEN = Duration.ofSeconds(3);
    private static final Duration A_MINUTE = Duration.ofMinutes(1);
    private static final MessageKey CARD = MessageKey.of(1);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final Random random = new Random(SEED);
    private FakeDiscord discord;
    private DiscordRest rest;
    private DiscordClient chatClient;
    private int unsure;
    private int restarts;

    @BeforeEach
    void start() throws InterruptedException {
        discord = FakeDiscord.start(clock);
        discord.channel(ROOM);
        begin();
    }

    private void begin() {
        rest = new DiscordRest(
                discord.apiUrl(),
                new DiscordToken(FakeDiscord.TOKEN),
                DirectNetwork.INSTANCE,
                new CircuitBreaker(clock),
                clock);
        chatClient = new DiscordClient(rest, new InteractionTokens(clock));
    }

    @AfterEach
    void stop() {
        rest.close();
        discord.close();
    }

    @Test
    void nothing_is_lost_doubled_or_out_of_order_whatever_fails_and_whenever_the_process_ends() {
        var card = delivered(Optional.empty(), Texts.card("Waiting"), CARD);
        discord.allowsAnyEditOf(card);
        for (var outboxEntry = 2; outboxEntry <= ENTRIES; outboxEntry++) {
            fails();
            delivered(Optional.of(card), Texts.line("line " + outboxEntry), MessageKey.of(outboxEntry));
            if (outboxEntry % 10 == 0) {
                fails();
                edited(card, Texts.line("step " + outboxEntry));
            }
        }

        assertThat(lines(card))
                .isEqualTo(IntStream.rangeClosed(2, ENTRIES)
                        .mapToObj(outboxEntry ->
                                HiddenMessageKey.appendKey("line " + outboxEntry, MessageKey.of(outboxEntry)))
                        .toList());
        assertThat(discord.messages(ROOM))
                .singleElement()
                .satisfies(message ->
                        assertThat(FakeDiscord.readsWithoutEmbeds(message)).isEqualTo("step " + ENTRIES));
        assertThat(discord.violations()).isEmpty();
        assertThat(unsure).as("tries of which nobody knew how they ended").isGreaterThan(ENTRIES / 10);
        assertThat(restarts).isGreaterThan(ENTRIES / 40);
    }

    @Test
    void an_hour_without_discord_is_an_hour_of_tries_and_then_each_word_once() {
        var card = delivered(Optional.empty(), Texts.card("Waiting"), CARD);
        var late = MessageKey.of(2);
        discord.faults().loseAnswers(1);
        assertThat(posted(Optional.of(card), Texts.line("line 2"), late)).isNotInstanceOf(Result.Done.class);
        for (var minute = 0; minute < 60; minute++) {
            discord.faults().outage(minute % 2 == 0);
            discord.faults().unreachable(minute % 2 == 1);
            assertThat(posted(Optional.of(card), Texts.line("line 2"), late)).isNotInstanceOf(Result.Done.class);
            assertThat(chatClient.listOwnMessages(
                            ROOM, Optional.of(card), clock.now().minus(A_MINUTE)))
                    .isNotInstanceOf(Result.Done.class);
            clock.advance(A_MINUTE);
        }
        discord.faults().outage(false);
        discord.faults().unreachable(false);

        delivered(Optional.of(card), Texts.line("line 2"), late);
        delivered(Optional.of(card), Texts.line("line 3"), MessageKey.of(3));
        assertThat(lines(card))
                .containsExactly(
                        HiddenMessageKey.appendKey("line 2", MessageKey.of(2)),
                        HiddenMessageKey.appendKey("line 3", MessageKey.of(3)));
        assertThat(discord.violations()).isEmpty();
    }

    /// Injects a fault into the next calls, half of the time.
    private void fails() {
        clock.advance(BETWEEN);
        var calls = random.nextInt(1, 3);
        switch (random.nextInt(12)) {
            case 0 -> discord.faults().slowDown(1, 1.5);
            case 1 -> discord.faults().slowDown(1, 2, "global");
            case 2 -> discord.faults().slowDown(calls, 1, "shared");
            case 3 -> discord.faults().serverErrors(calls, 500 + random.nextInt(5));
            case 4, 5 -> discord.faults().loseAnswers(calls);
            default -> {}
        }
    }

    /// Delivers like the sender: it resolves an unknown outcome before retrying, even in another process.
    private String delivered(Optional<String> thread, MessageCreateData message, MessageKey key) {
        var since = clock.now().minus(A_MINUTE);
        for (var tries = 0; tries < 100; tries++) {
            var outcome = posted(thread, message, key);
            if (outcome instanceof Result.Done<String>(var id)) {
                return id;
            }
            var standing = outcome instanceof Result.Unknown ? found(thread, key, since) : Optional.<String>empty();
            if (standing.isPresent()) {
                return standing.get();
            }
            waits(outcome);
        }
        throw new AssertionError("not delivered: " + key);
    }

    private Optional<String> found(Optional<String> thread, MessageKey key, Instant since) {
        unsure++;
        if (random.nextInt(4) == 0) {
            restarts++;
            rest.close();
            begin();
            clock.advance(Duration.ofMinutes(10));
        }
        for (var tries = 0; tries < 100; tries++) {
            var read = chatClient.listOwnMessages(ROOM, thread, since);
            if (read instanceof Result.Done<List<OwnMessage>>(var ours)) {
                return ours.stream()
                        .filter(one -> one.key().filter(key::isSameMessage).isPresent())
                        .map(OwnMessage::id)
                        .findFirst();
            }
            waits(read);
        }
        throw new AssertionError("not read back: " + key);
    }

    private void edited(String card, MessageCreateData message) {
        for (var tries = 0; tries < 100; tries++) {
            var outcome = chatClient.update(ROOM, card, message);
            if (outcome instanceof Result.Done) {
                return;
            }
            waits(outcome);
        }
        throw new AssertionError("not edited: " + card);
    }

    private void waits(Result<?> outcome) {
        assertThat(outcome).isNotInstanceOf(Result.Refused.class);
        clock.advance(outcome instanceof Result.Later<?>(var pause) ? pause : BETWEEN);
    }

    private Result<String> posted(Optional<String> thread, MessageCreateData message, MessageKey key) {
        return chatClient.post(new Post<>(ROOM, thread, false, message, key));
    }

    private List<String> lines(String thread) {
        return discord.messages(thread).stream()
                .map(message -> message.path("content").asText())
                .filter(content -> !content.isEmpty())
                .toList();
    }
}
