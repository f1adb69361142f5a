package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.OpenPlan;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A plan that nobody can read in Slack is approved by nobody there.
@Tag("slow")
final class UnreadPlansTest {
    private SlackFixture stage;

    @BeforeEach
    void open() throws InterruptedException {
        stage = SlackFixture.opened();
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void a_card_that_was_deleted_is_posted_again_and_votes_count_from_then_on() {
        var plan = stage.asked(SlackPeople.ALICE, "alpha", SlackFixture.OPS);
        stage.awaitWhole(plan);
        stage.slack().delete(plan.channel(), plan.card());
        types(SlackPeople.CAROL, plan, "");
        assertThat(refusal(plan))
                .contains("Not all of plan " + plan.brief() + " can be read here", "the message was deleted");
        assertThat(stage.scene().acts()).isEmpty();

        Await.until("a new card", () -> !card(plan).equals(plan.card()));
        stage.awaitWhole(plan);
        assertThat(stage.slack().transcript(plan.channel())).contains("Replace member 10.0.1.2");
        types(SlackPeople.CAROL, plan, "");
        Await.until("the permit", () -> stage.scene().state(plan) != RunState.WAITING);
        assertThat(stage.slack().violations()).isEmpty();
    }

    @Test
    void the_file_of_a_long_plan_counts_once_it_appears_in_the_thread() {
        stage.slack().hidesFiles(true);
        var plan = stage.asked(SlackPeople.ALICE, "recover cluster from 10.0.1.1", "lost", SlackFixture.LOST);
        Await.until(
                "the file",
                () -> stage.scene()
                        .metadata("slack", "whole/" + plan.run())
                        .filter(where -> !where.equals("nowhere"))
                        .isPresent());
        types(SlackPeople.BOB, plan, " on lost because I trust it");
        assertThat(refusal(plan)).contains("Slack does not show the file with the whole plan yet");

        stage.slack().hidesFiles(false);
        stage.awaitWhole(plan);
        types(SlackPeople.BOB, plan, " on lost because I have read it");
        has(plan, RunEvent.Voted.class::isInstance);
        assertThat(stage.slack().violations()).isEmpty();
    }

    @Test
    void a_deleted_file_is_posted_again_before_a_vote_counts() {
        var plan = stage.asked(SlackPeople.ALICE, "recover cluster from 10.0.1.1", "lost", SlackFixture.LOST);
        stage.awaitWhole(plan);
        var deleted = file(plan);
        stage.slack().deleteFiles(plan.channel(), deleted);
        types(SlackPeople.BOB, plan, " on lost because I trust it");
        has(plan, event -> event instanceof RunEvent.VoteRefused || event instanceof RunEvent.Voted);
        assertThat(stage.scene().events(plan).getLast().toString()).contains("the message was deleted");

        stage.awaitWhole(plan);
        types(SlackPeople.BOB, plan, " on lost because I have read it");
        assertThat(proof(plan).basis()).isEqualTo(PlanProof.Basis.CONFIRMED);
        assertThat(proof(plan).messages())
                .containsExactly(plan.card(), file(plan))
                .doesNotContain(deleted);
        assertThat(stage.slack().violations()).isEmpty();
    }

    @Test
    void somebody_elses_odd_message_hides_no_file_and_a_vote_needs_no_history() {
        stage.slack().hidesFiles(true);
        var plan = stage.asked(SlackPeople.ALICE, "recover cluster from 10.0.1.1", "lost", SlackFixture.LOST);
        stage.slack()
                .restore(
                        plan.channel(),
                        JsonParser.parseString("""
                            {"ts": "9999999999.000001", "thread_ts": "%s", "user": "U0OTHER", "files": 7,
                             "blocks": [{"type": "file", "file": []}]}
                            """.formatted(plan.root())).getAsJsonObject());
        stage.slack().hidesFiles(false);
        stage.awaitWhole(plan);
        stage.slack().faults().only("conversations.replies");
        stage.slack().faults().serverErrors(Integer.MAX_VALUE);
        types(SlackPeople.BOB, plan, " on lost because I have read it");
        assertThat(refusal(plan)).contains("I am posting the plan as plain messages");

        Await.until("the plain messages", () -> file(plan).matches("[\\d.]+( [\\d.]+)+"));
        types(SlackPeople.BOB, plan, " on lost because I have read it again");
        assertThat(proof(plan).basis()).isEqualTo(PlanProof.Basis.CONFIRMED);
        assertThat(proof(plan).messages()).doesNotContain(plan.card());
    }

    private PlanProof proof(OpenPlan plan) {
        has(plan, RunEvent.Voted.class::isInstance);
        return ((RunEvent.Voted) stage.scene().events(plan).getLast())
                .planProof()
                .orElseThrow();
    }

    /// Returns the ts of the message that has the plan's file.
    private String file(OpenPlan plan) {
        return stage.scene()
                .metadata("slack", "whole/" + plan.run())
                .orElseThrow()
                .replace("at ", "");
    }

    private void types(SlackPeople who, OpenPlan plan, String more) {
        stage.slack().person(who.id()).mentions(plan.channel(), "approve " + plan.brief() + more);
    }

    private String refusal(OpenPlan plan) {
        has(plan, RunEvent.VoteRefused.class::isInstance);
        return stage.scene().events(plan).getLast().toString();
    }

    private void has(OpenPlan plan, Predicate<RunEvent> event) {
        Await.until("an event", () -> stage.scene().events(plan).stream().anyMatch(event));
    }

    private String card(OpenPlan plan) {
        return stage.scene().metadata("slack", "card/" + plan.run()).orElseThrow();
    }
}
