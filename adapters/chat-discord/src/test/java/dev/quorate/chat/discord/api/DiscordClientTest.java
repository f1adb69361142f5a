package dev.quorate.chat.discord.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteSource;
import dev.quorate.chat.discord.cards.DiscordRenderer;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.discord.fake.Permission;
import dev.quorate.core.delivery.chat.ChatClient.OwnMessage;
import dev.quorate.core.delivery.chat.ChatClient.Post;
import dev.quorate.core.delivery.chat.ChatClient.Upload;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DiscordClientTest {
    private static final String ROOM = "1100000000000000001";
    private static final String ANN = "1000000000000000001";
    private static final String POST = "POST channels/{channel}/messages";

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final Instant begun = clock.now();
    private final InteractionTokens tokens = new InteractionTokens(clock);
    private long entryNumber = 811;
    private FakeDiscord discord;
    private DiscordRest rest;
    private DiscordClient chatClient;

    @BeforeEach
    void start() throws InterruptedException {
        discord = FakeDiscord.start(clock);
        discord.channel(ROOM);
        discord.person(ANN);
        rest = rest();
        chatClient = new DiscordClient(rest, tokens);
    }

    private DiscordRest rest() {
        return new DiscordRest(
                discord.apiUrl(),
                new DiscordToken(FakeDiscord.TOKEN),
                DirectNetwork.INSTANCE,
                new CircuitBreaker(clock),
                clock);
    }

    @AfterEach
    void stop() {
        rest.close();
        discord.close();
    }

    @Test
    void a_thread_is_made_from_the_card_once_and_named_after_the_plan() {
        var card = posted(Optional.empty(), Texts.card("Waiting for approval"));
        var first = posted(Optional.of(card), Texts.line("step 1"));
        var second = posted(Optional.of(card), Texts.line("step 2"));
        assertThat(first).startsWith(card + "/");
        assertThat(second).startsWith(card + "/");
        assertThat(discord.stage().threads(ROOM)).containsExactly(card);
        assertThat(discord.thread(card).orElseThrow().path("name").asText())
                .isEqualTo("plan 7f3a: replace member 10.0.1.2 in prod-eu");
        assertThat(discord.thread(card)
                        .orElseThrow()
                        .path("thread_metadata")
                        .path("auto_archive_duration")
                        .asInt())
                .isEqualTo(1_440);
        assertThat(words(card))
                .containsExactly(
                        "",
                        HiddenMessageKey.appendKey("step 1", MessageKey.of(813)),
                        HiddenMessageKey.appendKey("step 2", MessageKey.of(814)));
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void below_an_answer_the_thread_has_its_first_line_for_a_name() {
        var answer = posted(Optional.empty(), Texts.line("**Healthy**: `3` of 3\nand more"));
        posted(Optional.of(answer), Texts.line("the file"));
        assertThat(discord.thread(answer).orElseThrow().path("name").asText()).isEqualTo("Healthy: 3 of 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 20})
    void an_edit_of_the_watchs_message_has_the_buttons_of_its_report(int buttons) {
        var id = posted(Optional.empty(), incident(2));
        assertThat(chatClient.update(ROOM, id, incident(buttons))).isEqualTo(new Result.Done<>(id));

        var edited = discord.messages(ROOM).getLast();
        assertThat(edited.findValues("custom_id")).hasSize(buttons);
        assertThat(DiscordPayloads.readText(edited)).contains("prod is degraded");
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void any_number_of_commands_and_the_link_fit_into_five_rows_of_five() {
        var message = incident(40, Optional.of(new WebPageAddress("https://q.example")));
        var id = posted(Optional.empty(), message);
        assertThat(chatClient.update(ROOM, id, message)).isEqualTo(new Result.Done<>(id));

        var shown = discord.messages(ROOM).getLast();
        assertThat(message.getComponents()).hasSize(5);
        assertThat(shown.findValues("custom_id")).hasSize(20);
        assertThat(shown.findValuesAsText("url")).containsExactly("https://q.example/clusters/prod");
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void no_button_links_to_localhost_and_the_link_to_sign_in_comes_as_text() {
        var page = Optional.of(new WebPageAddress("http://localhost:9390"));
        var url = "http://localhost:9390/login/" + "a_b-".repeat(11);
        posted(Optional.empty(), incident(1, page));
        posted(Optional.empty(), new DiscordRenderer(page).renderText("Sign in.", new MessageLayout.Link("Open", url)));

        assertThat(discord.messages(ROOM))
                .hasSize(2)
                .allMatch(message -> message.findValues("url").isEmpty());
        assertThat(DiscordPayloads.readText(discord.messages(ROOM).getLast())).contains("`" + url + "`");
    }

    private static MessageCreateData incident(int buttons) {
        return incident(buttons, Optional.empty());
    }

    private static MessageCreateData incident(int buttons, Optional<WebPageAddress> page) {
        var report = Report.of(List.of(Report.Row.headline("prod is degraded.")))
                .offering(IntStream.range(0, buttons)
                        .mapToObj(n -> "restart member m" + n)
                        .toList());
        return new DiscordRenderer(page)
                .renderNotice(new Notice.Incident(
                        "1", "prod", Notice.Incident.Stage.CHANGED, report, List.of(), Optional.empty()))
                .message();
    }

    @Test
    void an_archived_thread_is_written_and_edited_in() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        var line = posted(Optional.of(card), Texts.line("step 1"));
        discord.stage().archive(card, false);
        assertThat(chatClient.update(ROOM, line, Texts.line("step 1 done"))).isEqualTo(new Result.Done<>(line));
        assertThat(words(card)).contains("step 1 done");
        discord.stage().archive(card, false);
        assertThat(posted(Optional.of(card), Texts.line("step 2"))).startsWith(card + "/");
        assertThat(discord.thread(card)
                        .orElseThrow()
                        .path("thread_metadata")
                        .path("archived")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void what_belongs_in_a_locked_thread_goes_to_the_channel_and_so_does_the_rest() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        posted(Optional.of(card), Texts.line("step 1"));
        discord.stage().archive(card, true);
        var line = posted(Optional.of(card), Texts.line("step 2"));
        assertThat(DiscordLocation.isId(line)).isTrue();
        var calls = discord.calls();
        posted(Optional.of(card), Texts.line("step 3"));
        assertThat(discord.calls()).isEqualTo(calls + 1);
        assertThat(words(ROOM))
                .endsWith(
                        HiddenMessageKey.appendKey("step 2", MessageKey.of(814)),
                        HiddenMessageKey.appendKey("step 3", MessageKey.of(815)));
    }

    @ParameterizedTest
    @EnumSource(
            value = Permission.class,
            names = {"CREATE_PUBLIC_THREADS", "SEND_MESSAGES_IN_THREADS"})
    void without_the_permission_a_run_is_told_in_the_channel(Permission missing) {
        discord.stage().forbidSilently(ROOM, missing);
        var card = posted(Optional.empty(), Texts.card("Running"));
        var line = posted(Optional.of(card), Texts.line("step 1"));
        assertThat(DiscordLocation.isId(line)).isTrue();
        assertThat(words(ROOM)).endsWith(HiddenMessageKey.appendKey("step 1", MessageKey.of(813)));
        discord.stage().permit(ROOM, missing);
        var next = posted(Optional.empty(), Texts.card("Running"));
        assertThat(posted(Optional.of(next), Texts.line("step 1"))).startsWith(next + "/");
    }

    @Test
    void beyond_the_cap_of_active_threads_a_run_is_told_in_the_channel() {
        discord.stage().mostActiveThreads(0);
        var card = posted(Optional.empty(), Texts.card("Running"));
        assertThat(DiscordLocation.isId(posted(Optional.of(card), Texts.line("step 1"))))
                .isTrue();
    }

    @Test
    void where_the_card_was_deleted_a_run_is_told_in_the_channel_and_its_card_posted_again() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        discord.stage().deleteMessage(ROOM, card);
        assertThat(DiscordLocation.isId(posted(Optional.of(card), Texts.line("step 1"))))
                .isTrue();
        assertThat(chatClient.update(ROOM, card, Texts.card("Done")))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.MESSAGE));
    }

    @Test
    void a_card_exists_until_somebody_deletes_it() {
        var card = posted(Optional.empty(), Texts.card("Waiting for approval"));
        var line = posted(Optional.of(card), Texts.line("all of the plan"));
        assertThat(chatClient.isIntact(ROOM, line)).isEqualTo(done());
        discord.stage().deleteMessage(card, MessageRef.parse(line).id());
        assertThat(chatClient.isIntact(ROOM, line)).isEqualTo(new Result.Done<>(false));
        discord.faults().outage(true);
        assertThat(chatClient.isIntact(ROOM, card)).isNotInstanceOf(Result.Done.class);
    }

    @Test
    void a_card_with_an_embed_counts_once_it_is_laid_out_again() {
        var body = DiscordPayloads.newObject().put("content", "prod-eu waiting for approval.");
        body.putArray("embeds").addObject().put("title", "Waiting").put("description", "the steps");
        var posted = (RestReply.Done) rest.call(RestCall.post("channels/{}/messages", body, ROOM));
        var card = posted.body().path("id").asText();
        assertThat(chatClient.isIntact(ROOM, card)).isEqualTo(new Result.Done<>(false));
        chatClient.update(ROOM, card, Texts.card("Waiting for approval"));
        assertThat(chatClient.isIntact(ROOM, card)).isEqualTo(done());
        assertThat(FakeDiscord.readsWithoutEmbeds(discord.message(ROOM, card).orElseThrow()))
                .startsWith("Waiting for approval: replace member")
                .contains("the steps");
    }

    @Test
    void an_edit_replaces_all_of_a_message() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        discord.allowsAnyEditOf(card);
        chatClient.update(ROOM, card, Texts.line("over"));
        var edit = discord.sent(ROOM).getLast().path("body");
        assertThat(edit.has("embeds")).isTrue();
        assertThat(edit.path("components")).hasSize(1);
        assertThat(FakeDiscord.readsWithoutEmbeds(edit)).isEqualTo("over");
        chatClient.update(ROOM, card, Texts.card("Running"));
        assertThat(discord.message(ROOM, card).orElseThrow().path("components")).hasSize(3);
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void every_call_says_whom_it_mentions_and_that_is_whom_the_message_calls() {
        var line = posted(Optional.empty(), Texts.line("@everyone"));
        chatClient.update(ROOM, line, Texts.call(ANN));
        posted(Optional.empty(), Texts.call(ANN));
        chatClient.upload(upload(Optional.empty(), "log"), FileBody.of(bytes("lines")));
        chatClient.postEphemeral(ROOM, ANN, Optional.empty(), Texts.call(ANN));
        var mentions = discord.sent(ROOM).stream()
                .map(sent -> sent.path("body").path("allowed_mentions"))
                .toList();
        assertThat(mentions).hasSize(5).allSatisfy(one -> {
            assertThat(one.path("parse").isArray()).isTrue();
            assertThat(one.path("parse")).isEmpty();
            assertThat(one.path("replied_user").asBoolean()).isFalse();
        });
        assertThat(mentions.stream().map(one -> one.path("users").size())).containsExactly(0, 0, 1, 0, 0);
        assertThat(mentions.get(2).path("users").path(0).asText()).isEqualTo(ANN);
    }

    @Test
    void a_lost_answer_is_unknown_and_read_back_once() {
        discord.faults().loseAnswers(1);
        var key = MessageKey.of(812, "call");
        assertThat(chatClient.post(post(Optional.empty(), Texts.line("once"), key)))
                .isInstanceOf(Result.Unknown.class);
        assertThat(found(Optional.empty(), key)).hasSize(1);
        assertThat(chatClient.post(post(Optional.empty(), Texts.line("once"), key)))
                .isInstanceOf(Result.Done.class);
        assertThat(found(Optional.empty(), key)).hasSize(1);
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void a_failure_before_it_was_applied_is_unknown_and_not_found() {
        discord.faults().serverErrors(1, 502);
        assertThat(chatClient.post(post(Optional.empty(), Texts.line("never"), MessageKey.of(812))))
                .isInstanceOf(Result.Unknown.class);
        assertThat(found(Optional.empty(), MessageKey.of(812))).isEmpty();
    }

    @Test
    void a_thread_that_may_have_been_made_leaves_the_message_unsaid() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        discord.faults().only("POST channels/{channel}/messages/{message}/threads");
        discord.faults().loseAnswers(1);
        var post = post(Optional.of(card), Texts.line("step 1"), MessageKey.of(900));
        assertThat(chatClient.post(post)).isInstanceOf(Result.Unreached.class);
        assertThat(chatClient.post(post)).isInstanceOf(Result.Done.class);
        assertThat(words(card)).endsWith(HiddenMessageKey.appendKey("step 1", MessageKey.of(900)));
    }

    @Test
    void what_was_said_in_the_channel_for_want_of_a_thread_is_found_after_a_restart() {
        var card = posted(Optional.empty(), Texts.card("Running"));
        posted(Optional.of(card), Texts.line("step 1"));
        discord.stage().archive(card, true);
        posted(Optional.of(card), Texts.line("step 2"));
        rest.close();
        rest = rest();
        chatClient = new DiscordClient(rest, tokens);
        assertThat(found(Optional.of(card), MessageKey.of(813))).hasSize(1);
        assertThat(found(Optional.of(card), MessageKey.of(814)))
                .hasSize(1)
                .allSatisfy(ownMessage ->
                        assertThat(DiscordLocation.isId(ownMessage.id())).isTrue());
    }

    @Test
    void only_what_we_said_ourselves_is_ours_however_much_was_said() {
        discord.person(ANN).writes(ROOM, HiddenMessageKey.appendKey("me too", MessageKey.of(812)));
        for (var n = 0; n < 230; n++) {
            discord.person(ANN).writes(ROOM, "noise " + n);
        }
        posted(Optional.empty(), Texts.line("late"));
        assertThat(chatClient.listOwnMessages(ROOM, Optional.empty(), begun.minusSeconds(60)))
                .isInstanceOfSatisfying(
                        Result.Done.class,
                        done -> assertThat((List<?>) done.value()).hasSize(1));
        assertThat(found(Optional.empty(), MessageKey.of(812))).hasSize(1);
        clock.advance(Duration.ofMinutes(1));
        assertThat(chatClient.listOwnMessages(ROOM, Optional.empty(), clock.now()))
                .isEqualTo(new Result.Done<>(List.of()));
    }

    @Test
    void a_file_has_a_description_and_is_known_again_by_its_title() {
        var picture = new Upload(ROOM, Optional.empty(), "quorum.png", "Quorum: run *7* (812)", "Three voters.", "");
        assertThat(chatClient.upload(picture, FileBody.of(new byte[] {1, 2}))).isInstanceOf(Result.Done.class);
        var log = upload(Optional.empty(), "Journal of etcd2 on 10.0.1.2 (from 813)");
        assertThat(chatClient.upload(log, FileBody.of(bytes("one\ntwo\n")))).isInstanceOf(Result.Done.class);
        var files = discord.messages(ROOM).stream()
                .map(message -> message.path("attachments").path(0))
                .toList();
        assertThat(files.get(0).path("description").asText()).isEqualTo("Three voters.");
        assertThat(files.get(1).path("description").asText()).isEqualTo(log.title());
        assertThat(discord.file(files.get(1).path("id").asText())).isEqualTo(bytes("one\ntwo\n"));
        assertThat(ours(Optional.empty()).stream().flatMap(one -> one.fileTitles().stream()))
                .containsExactlyInAnyOrder(picture.title(), log.title());
        assertThat(discord.messages(ROOM))
                .extracting(message -> message.path("content").asText())
                .noneMatch(text -> text.contains("81"));
        assertThat(discord.rings()).isEmpty();
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void a_manyfile_is_several_of_whole_lines() {
        var line = "x".repeat(99) + "\n";
        var many = bytes(line.repeat(200_000));
        assertThat(chatClient.upload(upload(Optional.empty(), "Journal"), FileBody.of(many)))
                .isInstanceOf(Result.Done.class);
        var files = discord.messages(ROOM).getLast().path("attachments");
        assertThat(files).hasSize(3);
        var whole = 0L;
        for (var file : files) {
            var part = discord.file(file.path("id").asText());
            assertThat(part[part.length - 1]).isEqualTo((byte) '\n');
            whole += part.length;
        }
        assertThat(whole).isEqualTo(many.length);
        assertThat(discord.violations()).isEmpty();
        assertThat(chatClient.upload(
                        upload(Optional.empty(), "Huge"), FileBody.of(Arrays.copyOf(many, 26 * 1024 * 1024))))
                .isInstanceOf(Result.Refused.class);
    }

    /// Otherwise eight rooms that each get one file at a time would fill the memory.
    @Test
    void a_large_file_is_never_in_memory_as_a_whole() {
        var most = new AtomicInteger();
        var length = 20L * 1024 * 1024;
        var lines = new ByteSource() {
            @Override
            public InputStream openStream() {
                return new Lines(length, most);
            }
        };
        var body = new FileBody(lines, length);
        assertThat(chatClient.upload(upload(Optional.empty(), "Journal"), body)).isInstanceOf(Result.Done.class);
        assertThat(most.get()).isPositive().isLessThanOrEqualTo(64 * 1024);
    }

    /// A stream of lines with this many bytes. Records the largest single read.
    private static final class Lines extends InputStream {
        private final AtomicInteger most;
        private long left;

        Lines(long length, AtomicInteger most) {
            left = length;
            this.most = most;
        }

        @Override
        public int read() {
            return left-- > 0 ? '\n' : -1;
        }

        @Override
        public int read(byte[] into, int at, int length) {
            most.accumulateAndGet(length, Math::max);
            var read = (int) Math.min(left, length);
            Arrays.fill(into, at, at + read, (byte) '\n');
            left -= read;
            return read == 0 && length > 0 ? -1 : read;
        }

        @Override
        public byte[] readAllBytes() throws IOException {
            most.set(Integer.MAX_VALUE);
            return super.readAllBytes();
        }
    }

    @Test
    void a_file_that_may_not_be_attached_stops_nothing_else() {
        discord.stage().forbidSilently(ROOM, Permission.ATTACH_FILES);
        assertThat(chatClient.upload(upload(Optional.empty(), "Journal"), FileBody.of(bytes("x"))))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.MESSAGE));
    }

    @Test
    void a_whisper_goes_by_the_token_of_the_newest_interaction_for_fourteen_minutes() {
        interacted();
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), Texts.line("psst")))
                .isEqualTo(done());
        assertThat(discord.whispers(ROOM))
                .anySatisfy(one -> assertThat(one.path("content").asText()).isEqualTo("psst"));
        assertThat(words(ROOM)).doesNotContain("psst");
        clock.advance(Duration.ofMinutes(14).plusSeconds(1));
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), Texts.line("later")))
                .isEqualTo(done());
        assertThat(words(ROOM)).contains("later");
        assertThat(discord.rings()).isEmpty();
    }

    @Test
    void a_token_that_discord_does_not_take_is_forgotten_and_the_word_posted_publicly() {
        tokens.remember(DiscordLocation.atTopLevel(ROOM, "1", ANN), FakeDiscord.APPLICATION, "no-such-token");
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), Texts.line("aloud")))
                .isEqualTo(done());
        assertThat(words(ROOM)).contains("aloud");
        assertThat(tokens.findNewest(ROOM, ANN)).isEmpty();
    }

    @Test
    void a_public_fallback_of_which_the_answer_was_lost_is_said_once_and_said_again_when_it_is_asked_again() {
        discord.faults().only(POST);
        discord.faults().loseAnswers(1);
        var word = Texts.line("aloud");
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), word)).isInstanceOf(Result.Unknown.class);
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), word)).isEqualTo(done());
        assertThat(words(ROOM)).containsExactly("aloud");
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), word)).isEqualTo(done());
        assertThat(words(ROOM)).containsExactly("aloud", "aloud");
    }

    /// Otherwise messages would be lost when a proxy answers in place of Discord for five minutes.
    @ParameterizedTest
    @ValueSource(ints = {302, 400, 403})
    void what_a_proxy_turns_away_waits(int status) {
        discord.faults().refuse(2, status, 0, "");
        assertThat(refused().reach()).isEqualTo(Result.Scope.ACCOUNT);
    }

    /// Otherwise the message would block its channel for an hour, and an ephemeral one all channels forever.
    @Test
    void one_message_that_a_proxy_does_not_let_pass_is_not_about_everything() {
        discord.faults().refuse(1, 403, 0, "");
        assertThat(refused().reach()).isEqualTo(Result.Scope.UNCLEAR);
        discord.faults().refuse(1, 403, 0, "");
        assertThat(chatClient.postEphemeral(ROOM, ANN, Optional.empty(), Texts.line("psst")))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.UNCLEAR));
    }

    @Test
    void a_no_that_discord_did_not_have_yesterday_is_not_about_the_whole_channel() {
        discord.faults().refuse(1, 403, 999_999, "Something new");
        assertThat(refused().reach()).isEqualTo(Result.Scope.UNCLEAR);
    }

    @Test
    void refusals_say_what_they_are_about_and_what_to_do() {
        discord.faults().revokeToken(true);
        assertThat(refused().reach()).isEqualTo(Result.Scope.ACCOUNT);
        assertThat(refused().whatToDo()).contains("token file").doesNotContain(FakeDiscord.TOKEN);
        discord.faults().revokeToken(false);
        discord.stage().forbidSilently(ROOM, Permission.SEND_MESSAGES);
        assertThat(refused().reach()).isEqualTo(Result.Scope.CHANNEL);
        assertThat(refused().whatToDo()).contains("quorate check");
        discord.stage().permit(ROOM, Permission.SEND_MESSAGES);
        discord.faults().refuse(1, 400, 50_035, "Invalid Form Body");
        assertThat(refused().reach()).isEqualTo(Result.Scope.MESSAGE);
        discord.faults().refuse(1, 400, 200_000, "Message was blocked by automatic moderation");
        assertThat(refused().whatToDo()).contains("AutoMod");
        discord.faults().refuse(1, 404, 0, "404: Not Found");
        assertThat(refused().whatToDo()).contains("discord.api-url");
        discord.stage().delete(ROOM);
        assertThat(refused().reach()).isEqualTo(Result.Scope.CHANNEL);
    }

    private Result.Refused<?> refused() {
        clock.advance(Duration.ofSeconds(2));
        return (Result.Refused<?>)
                chatClient.post(post(Optional.empty(), Texts.line("x"), MessageKey.of(++entryNumber)));
    }

    /// Ann clicks on a card, and the bot acknowledges the click.
    private void interacted() {
        var card = posted(Optional.empty(), Texts.card("Waiting for approval"));
        var click = discord.person(ANN).clicks(ROOM, card, Texts.APPROVE);
        var heard = RestCall.post(
                "interactions/{}/{}/callback", DiscordPayloads.newObject().put("type", 6), click.id(), click.token());
        assertThat(rest.call(heard.withoutBotToken())).isInstanceOf(RestReply.Done.class);
        tokens.remember(DiscordLocation.inThread(ROOM, card, ANN), FakeDiscord.APPLICATION, click.token());
    }

    private static Result<Boolean> done() {
        return new Result.Done<>(true);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Upload upload(Optional<String> thread, String title) {
        return new Upload(ROOM, thread, "etcd.log", title, "", "");
    }

    private static Post<MessageCreateData> post(Optional<String> thread, MessageCreateData message, MessageKey key) {
        return new Post<>(ROOM, thread, false, message, key);
    }

    private String posted(Optional<String> thread, MessageCreateData message) {
        clock.advance(Duration.ofSeconds(2));
        var outcome = chatClient.post(post(thread, message, MessageKey.of(++entryNumber)));
        assertThat(outcome).isInstanceOf(Result.Done.class);
        return ((Result.Done<String>) outcome).value();
    }

    private List<OwnMessage> ours(Optional<String> thread) {
        var read = chatClient.listOwnMessages(ROOM, thread, begun.minusSeconds(60));
        assertThat(read).isInstanceOf(Result.Done.class);
        return ((Result.Done<List<OwnMessage>>) read).value();
    }

    private List<OwnMessage> found(Optional<String> thread, MessageKey key) {
        return ours(thread).stream()
                .filter(one -> one.key().filter(key::isSameMessage).isPresent())
                .toList();
    }

    private List<String> words(String channel) {
        return discord.messages(channel).stream()
                .map(FakeDiscord::readsWithoutEmbeds)
                .toList();
    }

    @Test
    void a_limit_on_edits_of_old_messages_holds_up_no_new_one() {
        var old = posted(Optional.empty(), Texts.line("old"));
        discord.allowsAnyEditOf(old);
        clock.advance(Duration.ofMinutes(61));
        var fresh = posted(Optional.empty(), Texts.line("new"));
        var dialect = new DiscordDialect();
        assertThat(dialect.isOldMessage(old, clock.now())).isTrue();
        assertThat(dialect.isOldMessage(fresh, clock.now())).isFalse();

        for (var edit = 0; edit < 50 && discord.violations().isEmpty(); edit++) {
            clock.advance(Duration.ofSeconds(2));
            chatClient.update(ROOM, old, Texts.line("edit " + edit));
        }

        assertThat(discord.violations()).containsExactly("edit: too many of old messages");
        assertThat(chatClient.update(ROOM, fresh, Texts.line("newer"))).isInstanceOf(Result.Done.class);
    }
}
