package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.testing.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is answered where: in a direct message, in a channel without a cluster, and to people whom the
/// configuration does not know.
@Tag("slow")
final class WhereToAskTest {
    private SlackFixture stage;

    @BeforeEach
    void open() throws InterruptedException {
        stage = SlackFixture.opened();
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        health on alpha  | 2 of 3 members are up
        members on alpha | 10.0.1.2
        status           | Nothing is open
        brief            | Nothing is open
        clusters         | alpha: http://10.0.1.1:2379
        whoami           | slack:U0ALICE01 is alice, a member of etcd-oncall
        help             | approve PLAN
        help replace     | replace member
        preview replace member 10.0.1.2 on alpha | nobody is asked
        """)
    void questions_are_answered_in_a_direct_message(String question, String answer) {
        assertThat(answered(SlackPeople.ALICE, question)).contains(answer);
        assertNothingHappened();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replace member 10.0.1.2 on alpha because its disk died",
                "approve 7f3a91c2",
                "deny 7f3a91c2 because no",
                "withdraw 7f3a91c2",
                "recheck 7f3a91c2",
                "stop",
                "retry 7f3a91c2",
                "abort on alpha"
            })
    void what_others_have_to_see_is_sent_to_the_room_of_the_cluster(String word) {
        assertThat(answered(SlackPeople.ALICE, word))
                .contains("In direct messages I only answer questions", "Go to the cluster's room:")
                .contains("alpha in slack:" + SlackFixture.OPS, "gamma in slack:" + SlackFixture.LAB);
        assertNothingHappened();
    }

    /// Slack offers the command in a person's notes, and between two people.
    @Test
    void a_command_in_a_conversation_without_the_bot_is_answered_to_whoever_gave_it() {
        var theirs = "D0THEIRS1";
        stage.slack().channel(theirs, SlackPeople.ALICE.id(), SlackPeople.BOB.id());
        stage.slack().changeRoom(theirs, room -> room.addProperty("is_member", false));

        stage.slack().person(SlackPeople.ALICE.id()).commands(theirs, "health on alpha");
        assertThat(heard(SlackPeople.ALICE, theirs)).contains("2 of 3 members are up");

        stage.slack().person(SlackPeople.BOB.id()).commands(theirs, "logs 10.0.1.1 on alpha");
        Await.until(
                "the note on the file", () -> whispers(SlackPeople.BOB, theirs).size() == 2);
        assertThat(whispers(SlackPeople.BOB, theirs).getLast()).contains("I cannot attach this answer's file");
        assertThat(whispers(SlackPeople.ALICE, theirs)).hasSize(1);
        assertThat(stage.slack().messages(theirs)).isEmpty();
        assertNothingHappened();
    }

    @Test
    void logs_in_a_room_reach_only_the_asker() {
        stage.slack().person(SlackPeople.BOB.id()).mentions(SlackFixture.OPS, "logs 10.0.1.2 on alpha");

        assertThat(heard(SlackPeople.BOB, SlackFixture.OPS)).contains("discovery failed");
        assertThat(whispers(SlackPeople.NOBODY, SlackFixture.OPS)).isEmpty();
        assertThat(stage.slack().messages(SlackFixture.OPS).toString()).doesNotContain("discovery failed");
    }

    @Test
    void with_several_clusters_a_direct_message_says_which_there_are() {
        assertThat(answered(SlackPeople.ALICE, "health")).contains("Say which with on CLUSTER", "alpha", "gamma");
    }

    @Test
    void a_plan_that_waits_can_be_neither_approved_nor_denied_in_a_direct_message() {
        var plan = stage.asked(SlackPeople.ALICE, "alpha", SlackFixture.OPS);
        for (var word : List.of("approve " + plan.brief(), "deny " + plan.digest() + " because no")) {
            assertThat(answered(SlackPeople.BOB, word)).contains("In direct messages");
        }
        assertThat(stage.scene().events(plan)).hasOnlyElementsOfType(RunEvent.Proposed.class);
        assertThat(answered(SlackPeople.BOB, "status")).contains(plan.brief(), "waiting");
    }

    @Test
    void a_channel_without_a_cluster_says_so_and_what_to_do() {
        for (var word : List.of("health", "replace member 10.0.1.2")) {
            stage.slack().person(SlackPeople.ALICE.id()).mentions(SlackFixture.UNBOUND, word);
            assertThat(heard(SlackPeople.ALICE, SlackFixture.UNBOUND))
                    .contains("No cluster is bound to this room", "slack:" + SlackFixture.UNBOUND, "rooms");
        }
        assertNothingHappened();
    }

    @Test
    void somebody_unknown_learns_in_a_room_who_has_to_add_what() {
        stage.slack()
                .person(SlackPeople.NOBODY.id())
                .mentions(SlackFixture.OPS, "replace member 10.0.1.2 on alpha because I say so");
        assertThat(heard(SlackPeople.NOBODY, SlackFixture.OPS))
                .contains(
                        "I do not know who slack:" + SlackPeople.NOBODY.id(),
                        "slack: " + SlackPeople.NOBODY.id(),
                        "people");
        assertNothingHappened();
    }

    @Test
    void somebody_unknown_learns_nothing_of_a_cluster_in_a_direct_message() {
        assertThat(answered(SlackPeople.NOBODY, "health on alpha"))
                .contains("I do not know who")
                .doesNotContain("10.0.1.");
        assertThat(answered(SlackPeople.NOBODY, "help")).contains("approve PLAN");
    }

    /// This holds even though the configuration lists these guests as approvers.
    @ParameterizedTest
    @EnumSource(names = {"GUEST", "CHANNEL_GUEST", "PARTNER"})
    void guests_ask_for_no_plan_in_words_or_by_command(SlackPeople guest) {
        var words = "replace member 10.0.1.2 on alpha because its disk died";
        stage.slack().person(guest.id()).mentions(SlackFixture.OPS, words);
        stage.slack().person(guest.id()).commands(SlackFixture.OPS, words);
        Await.until("two answers", () -> whispers(guest, SlackFixture.OPS).size() == 2);
        assertThat(whispers(guest, SlackFixture.OPS))
                .allSatisfy(said -> assertThat(said)
                        .contains(
                                "I did nothing.",
                                guest.refusalFor(SlackFixture.OPS).orElseThrow(),
                                "Let a full member"));
        assertNothingHappened();
    }

    /// These people come from another workspace, through Slack Connect.
    @Test
    void people_of_another_workspace_are_told_once_that_nothing_is_decided_with_them() {
        stage.spoil();
        for (var time = 0; time < 3; time++) {
            stage.slack()
                    .person(SlackPeople.FOREIGNER.id())
                    .mentions(SlackFixture.SHARED, "replace member 10.0.1.2 on delta");
        }
        stage.settle();
        assertThat(heard(SlackPeople.FOREIGNER, SlackFixture.SHARED))
                .contains("This Slack account belongs to another workspace.");
        assertThat(whispers(SlackPeople.FOREIGNER, SlackFixture.SHARED)).hasSize(1);
        assertNothingHappened();
    }

    @Test
    void our_own_people_are_told_why_a_channel_that_others_read_does_nothing() {
        stage.spoil();
        stage.slack().person(SlackPeople.ALICE.id()).mentions(SlackFixture.SHARED, "replace member 10.0.1.2 on delta");
        assertThat(heard(SlackPeople.ALICE, SlackFixture.SHARED))
                .contains("This channel is shared with another organization", "a channel of this workspace alone");
        assertNothingHappened();
    }

    /// A slash command's payload does not say who is in the channel.
    @ParameterizedTest
    @ValueSource(strings = {"replace member 10.0.1.2 on delta because its disk died", "members on delta", "status"})
    void a_command_in_a_channel_that_others_read_plans_and_tells_nothing(String words) {
        stage.spoil();
        stage.slack().person(SlackPeople.ALICE.id()).commands(SlackFixture.SHARED, words);
        assertThat(heard(SlackPeople.ALICE, SlackFixture.SHARED))
                .contains("This channel is shared with another organization", "a channel of this workspace alone")
                .doesNotContain("10.0.1.");
        assertNothingHappened();
    }

    /// Sends a direct message to the bot, and returns all its replies since then.
    private String answered(SlackPeople who, String words) {
        var person = stage.slack().person(who.id());
        var before = said(who, person.directChannel());
        person.writesDirectly(words);
        Await.until(
                "an answer to " + words, () -> said(who, person.directChannel()).size() > before.size());
        stage.settle();
        var since = new ArrayList<>(said(who, person.directChannel()));
        before.forEach(since::remove);
        return String.join("\n", since);
    }

    /// Waits for the first bot message that this user can read there.
    private String heard(SlackPeople who, String channel) {
        Await.until("a word to " + who, () -> !said(who, channel).isEmpty());
        return String.join("\n", said(who, channel));
    }

    private List<String> said(SlackPeople who, String channel) {
        if (stage.slack().rooms().stream().noneMatch(channel::equals)) {
            return List.of();
        }
        var posted = stage.slack().messages(channel).stream()
                .filter(message -> message.has("bot_id"))
                .map(message -> stage.slack().reads(message));
        return Stream.concat(posted, whispers(who, channel).stream()).toList();
    }

    private List<String> whispers(SlackPeople who, String channel) {
        return stage.slack().whispers(channel).stream()
                .filter(whisper -> whisper.get("user").getAsString().equals(who.id()))
                .map(whisper -> stage.slack().reads(whisper))
                .toList();
    }

    private void assertNothingHappened() {
        assertThat(stage.scene().acts()).isEmpty();
        assertThat(stage.scene().runs()).isEmpty();
        assertThat(stage.slack().violations()).isEmpty();
    }
}
