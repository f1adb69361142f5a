package dev.quorate.deploy.discord;

import static dev.quorate.deploy.discord.DiscordStage.ALICE;
import static dev.quorate.deploy.discord.DiscordStage.BOB;
import static dev.quorate.deploy.discord.DiscordStage.NOBODY;
import static dev.quorate.deploy.discord.DiscordStage.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.deploy.forgery.ThreadPicture;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The story of the README on Discord.
final class DiscordStoryTest {
    private DiscordStage stage;

    @BeforeEach
    void open() throws InterruptedException {
        stage = DiscordStage.opened();
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void asked_by_a_command_approved_by_another_with_a_form_and_run_to_its_end() throws IOException {
        asks();
        stage.awaitTold(RunState.WAITING);
        var picture = new ThreadPicture("discord", Map.of(ALICE, "alice", BOB, "bob"));
        var discord = stage.discord();
        picture.column("# ops").told(discord.message(OPS, stage.card()).stream().toList(), discord::file);
        var opened = stage.presses(BOB, "approve");
        assertThat(opened.awaitAnswer().path("type").asInt()).isEqualTo(9);
        stage.runsSlowly(() -> stage.person(BOB).submits(opened, Map.of()).awaitAnswer());
        stage.awaitTold(RunState.DONE);
        assertThat(stage.cluster().acts()).isNotEmpty();
        assertThat(stage.discord().thread(stage.card())).isPresent();
        assertThat(stage.discord().messages(stage.card())).isNotEmpty();
        var card = stage.discord().message(OPS, stage.card()).orElseThrow();
        assertThat(card.findValues("custom_id")).isEmpty();
        assertThat(FakeDiscord.readsWithoutEmbeds(card)).startsWith("**Done: replace member 10.0.1.2");
        Await.until("the picture", () -> discord.transcript(stage.card()).contains(".png"));
        var thread = discord.messages(stage.card()).stream()
                .filter(one -> one.path("type").asInt() == 0)
                .toList();
        assertThat(thread.toString())
                .containsSubsequence("Running:", "Journal of", "Result:", ".png")
                .contains(".txt");
        var lines = picture.column("Thread")
                .told(Stream.concat(Stream.of(card), thread.stream()).toList(), discord::file);
        picture.save("discord");
        ThreadPicture.isShort("Discord", 1 + thread.size(), lines);
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void the_post_mortem_comes_as_a_file_and_its_picture_as_another() {
        asks();
        var opened = stage.presses(BOB, "approve");
        opened.awaitAnswer();
        stage.person(BOB).submits(opened, Map.of()).awaitAnswer();
        stage.awaitTold(RunState.DONE);

        stage.person(BOB).commands(OPS, "quorate-postmortem").awaitAnswer();

        var discord = stage.discord();
        Supplier<String> all = () -> discord.messages(OPS).stream()
                        .map(message -> message.path("id").asText())
                        .filter(id ->
                                !id.equals(stage.card()) && discord.thread(id).isPresent())
                        .map(id -> discord.messages(id).toString())
                        .collect(Collectors.joining())
                + discord.messages(OPS);
        Await.until(
                "both files",
                () -> all.get().contains("postmortem-" + stage.digest().substring(0, 8) + ".md")
                        && all.get().contains(".png"));
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void whoever_asked_does_not_approve_and_a_stranger_neither() {
        asks();
        var own = stage.presses(ALICE, "approve");
        own.awaitAnswer();
        stage.person(ALICE).submits(own, Map.of()).awaitAnswer();
        var strange = stage.presses(NOBODY, "approve");
        strange.awaitAnswer();
        stage.person(NOBODY).submits(strange, Map.of()).awaitAnswer();

        Await.until(
                "two refused votes",
                () -> stage.events().stream()
                                .filter(event -> event instanceof RunEvent.VoteRefused)
                                .count()
                        == 2);
        assertThat(stage.progress().state()).isEqualTo(RunState.WAITING);
        assertThat(stage.cluster().acts()).isEmpty();
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void what_is_typed_after_a_command_is_answered_where_it_was_typed() {
        asks();
        var discord = stage.discord();
        var whispers = discord.whispers(OPS).size();

        stage.person(ALICE).mentions(OPS, "whoami");
        stage.person(ALICE).mentions(OPS, "approve " + stage.digest());

        Await.until("the refusal", () -> discord.messages(OPS).toString().contains("does not count"));
        assertThat(discord.messages(OPS).toString()).contains("is alice");
        assertThat(discord.whispers(OPS)).hasSize(whispers);
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void a_denial_with_its_reason_ends_the_plan() {
        asks();
        var opened = stage.presses(BOB, "deny");
        opened.awaitAnswer();
        stage.person(BOB).submits(opened, Map.of("reason", "not tonight")).awaitAnswer();

        stage.awaitTold(RunState.DENIED);
        assertThat(stage.discord().transcript(OPS)).contains("not tonight");
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void asking_twice_leads_to_the_card_and_an_answer_has_the_times_of_the_reader() {
        asks();
        asks();
        stage.person(BOB).commands(OPS, "quorate status").awaitAnswer();

        var expires = "expires <t:" + stage.progress().request().expires().getEpochSecond() + ":T>";
        Await.until("the status", () -> stage.discord().messages(OPS).toString().contains(expires));
        Await.until("the link", () -> stage.discord().messages(OPS).toString().contains("Go to plan"));
        assertThat(stage.discord().messages(OPS).stream().flatMap(message -> message.findValuesAsText("url").stream()))
                .singleElement()
                .asString()
                .matches("https://discord.com/channels/\\d+/" + OPS + "/" + stage.card());
        assertNothingForbidden();
    }

    @Test
    @Tag("slow")
    void all_of_help_fits_into_a_private_answer() {
        stage.person(BOB).commands(OPS, "quorate help", "command", "all").awaitAnswer();

        Await.until("the help", () -> stage.discord().whispers(OPS).toString().contains("restore cluster"));
        assertThat(stage.discord().whispers(OPS).toString()).doesNotContain("answer.txt");
    }

    @Test
    @Tag("slow")
    void while_somebody_types_the_members_of_the_latest_look_are_offered() {
        asks();
        var member = choices("quorate replace-member", "member", "10.0.1.2");
        assertThat(member).singleElement().satisfies(choice -> {
            assertThat(choice.path("value").asText()).isEqualTo("10.0.1.2");
            assertThat(choice.path("name").asText()).contains("10.0.1.2 (");
        });
        assertThat(choices("quorate health", "cluster", "pr"))
                .singleElement()
                .satisfies(choice -> assertThat(choice.path("value").asText()).isEqualTo("prod"));
        assertThat(choices("quorate approve", "plan", ""))
                .singleElement()
                .satisfies(choice -> assertThat(stage.digest())
                        .startsWith(choice.path("value").asText()));
        assertNothingForbidden();
    }

    private Iterable<JsonNode> choices(String command, String option, String typed) {
        return stage.person(ALICE)
                .completes(OPS, command, option, typed)
                .awaitAnswer()
                .path("data")
                .path("choices");
    }

    private void asks() {
        stage.person(ALICE)
                .commands(OPS, "quorate replace-member", "member", "10.0.1.2", "reason", "its disk died")
                .awaitAnswer();
        stage.card();
    }

    private void assertNothingForbidden() {
        stage.discord().awaitAnswers();
        assertThat(stage.discord().violations()).isEmpty();
    }

    @Test
    @Tag("slow")
    void whoever_gave_a_command_that_could_not_be_kept_is_told_alone() throws InterruptedException {
        var mayFail = new Semaphore(0);
        try (var other = DiscordStage.opened(_ -> _ -> {
            mayFail.acquireUninterruptibly();
            throw new IllegalStateException("the disk is full");
        })) {
            // The reply needs the acknowledgment, which comes only when the wait for the store has run out.
            var command = LongDeadlines.except(() -> {
                var sent = other.person(BOB).commands(OPS, "quorate health");
                Await.until("the command at the store", mayFail::hasQueuedThreads);
                return sent;
            });
            mayFail.release();
            command.awaitAnswer();

            Await.until(
                    "the word",
                    () -> other.discord().whispers(OPS).toString().contains("I could not save your command"));
            assertThat(other.discord().messages(OPS)).isEmpty();
        }
    }
}
