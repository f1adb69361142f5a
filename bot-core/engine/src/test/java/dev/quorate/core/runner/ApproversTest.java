package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryOutbox;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.SampleRuns;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests whose approval is still valid at the approver check. Bob's is valid if he is known as bob, is in a group of
/// the rule, and the chat vouches for his account where the run is shown.
final class ApproversTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:12:00Z");
    private static final Place SLACK = new Place("slack:C1", "t1");
    private static final Place CONSOLE = new Place("console:ops", "t2");
    private static final People.Account BOB = People.Account.ofId("slack", "U1");
    private static final People.Account ALICE = People.Account.ofId("unix", "alice");
    private static final Refusal CLOSED =
            new Refusal(RefusalCode.UNSPECIFIED, "The vote does not count.", "The account is closed.", "Ask.");
    private static final List<String> ROOMS = List.of("discord:9", "slack:C7", "slack:C8");

    private final Map<People.Account, Person> people =
            new HashMap<>(Map.of(BOB, new Person("bob", Set.of("etcd-oncall")), ALICE, new Person("alice", Set.of())));
    private final Doorman slack = new Doorman("slack");

    private ApproverVerifier approverCheck() {
        var notifier = new Notifier(new MemoryOutbox(), new SettableClock(NOW), List.of());
        notifier.connect(List.of(new ScriptedChat("console", "unix"), slack));
        return new ApproverVerifier(new MemoryPeople(people), notifier);
    }

    private Optional<String> objection(RunProgress run) {
        return approverCheck().findObjection(run, ROOMS);
    }

    @Test
    void an_approver_who_is_still_who_he_was_carries_the_run() {
        assertThat(objection(run(SLACK, yes("slack:U1")))).isEmpty();
        assertThat(slack.asked).containsExactly("slack:U1 in slack:C1/t1");
    }

    @Test
    void an_account_that_is_nobodys_or_somebody_elses_by_now_carries_nothing() {
        people.put(BOB, new Person("mallory", Set.of("etcd-oncall")));
        var words = "slack:U1, from which bob approved, is not known as bob any more.";
        assertThat(objection(run(SLACK, yes("slack:U1")))).contains(words);
        people.remove(BOB);
        assertThat(objection(run(SLACK, yes("slack:U1")))).contains(words);
    }

    @Test
    void an_approver_who_left_the_groups_carries_nothing_and_they_are_named_in_order() {
        people.put(BOB, new Person("bob", Set.of("readers")));
        assertThat(objection(run(SLACK, yes("slack:U1"))))
                .contains("bob, who approved, is not in etcd-oncall, leads any more.");
        people.put(BOB, new Person("bob", Set.of("leads")));
        assertThat(objection(run(SLACK, yes("slack:U1")))).isEmpty();
    }

    @Test
    void whom_the_chat_does_not_vouch_for_carries_nothing() {
        slack.answer = Optional.of(CLOSED);
        assertThat(objection(run(SLACK, yes("slack:U1"))))
                .contains("The approval of bob does not count any more: The account is closed.");
        assertThat(approverCheck().refusalFor(BOB, SLACK)).contains(CLOSED);
    }

    @Test
    void a_rate_limit_after_the_vote_voids_nothing_but_lets_no_new_vote_count() {
        slack.answer = Optional.of(new Refusal(RefusalCode.CHAT_UNAVAILABLE, "Not counted.", "Rate-limited.", "Wait."));
        assertThat(objection(run(SLACK, yes("slack:U1")))).isEmpty();
        assertThat(approverCheck().refusalFor(BOB, SLACK)).isEqualTo(slack.answer);
    }

    @Test
    void whom_the_chat_fails_to_look_up_carries_nothing() {
        slack.fails = true;
        assertThat(objection(run(SLACK, yes("slack:U1"))))
                .contains("The approval of bob does not count any more: slack:U1 cannot be looked up, so I cannot tell"
                        + " who that is.");
        assertThat(approverCheck().refusalFor(BOB, SLACK)).map(Refusal::what).contains("The vote does not count.");
    }

    @Test
    void whoever_is_of_a_chat_that_we_are_not_in_decides_nothing() {
        var away = People.Account.ofId("discord", "9");
        assertThat(approverCheck().refusalFor(away, SLACK))
                .map(Refusal::why)
                .get()
                .asString()
                .contains("discord:9 cannot be looked");
        people.put(away, new Person("bob", Set.of("etcd-oncall")));
        assertThat(objection(run(SLACK, yes("discord:9")))).get().asString().contains("discord:9 cannot be looked up");
    }

    @Test
    void whom_nothing_speaks_against_is_in_no_doubt() {
        assertThat(approverCheck().refusalFor(BOB, SLACK)).isEmpty();
        assertThat(slack.asked).containsExactly("slack:U1 in slack:C1/t1");
    }

    @Test
    void a_run_of_another_chat_is_asked_about_in_the_first_room_of_the_cluster_in_the_approvers_chat() {
        assertThat(objection(run(CONSOLE, yes("slack:U1")))).isEmpty();
        assertThat(slack.asked).containsExactly("slack:U1 in slack:C7/gate");
    }

    @Test
    void an_approver_whose_chat_has_no_room_of_the_cluster_carries_nothing() {
        assertThat(approverCheck().findObjection(run(CONSOLE, yes("slack:U1")), List.of("console:ops", "discord:9")))
                .get()
                .asString()
                .contains("slack:U1 cannot be looked up");
        assertThat(slack.asked).isEmpty();
    }

    @Test
    void every_approver_is_asked_and_nobody_who_denied() {
        var carol = new Vote.Yes(
                "carol", "slack:U2", SampleRuns.request().digest(), NOW, Optional.empty(), Optional.empty());
        var no = new Vote.No("dave", "slack:U3", SampleRuns.request().digest(), NOW, "too late");
        assertThat(objection(run(SLACK, no, yes("slack:U1")))).isEmpty();
        assertThat(objection(run(SLACK, yes("slack:U1"), carol)))
                .as("one is enough")
                .isEmpty();
        assertThat(objection(run(2, SLACK, yes("slack:U1"), carol)))
                .get()
                .asString()
                .startsWith("slack:U2, from which carol");
    }

    @Test
    void an_account_is_all_that_follows_the_name_of_its_chat() {
        people.put(People.Account.ofId("slack", "T1:U1"), new Person("bob", Set.of("etcd-oncall")));
        assertThat(objection(run(SLACK, yes("slack:T1:U1")))).isEmpty();
        assertThat(objection(run(SLACK, yes("slack")))).get().asString().startsWith("slack, from which bob approved");
    }

    private static Vote yes(String account) {
        return new Vote.Yes("bob", account, SampleRuns.request().digest(), NOW, Optional.empty(), Optional.empty());
    }

    private static RunProgress run(Place place, Vote... votes) {
        return run(1, place, votes);
    }

    private static RunProgress run(int approvals, Place place, Vote... votes) {
        var rule =
                new Rule(approvals, Set.of("leads", "etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
        var request = Request.of(Plans.replace(), rule, NOW, Origin.UNKNOWN);
        var events = new ArrayList<RunEvent>(List.of(new RunEvent.Proposed(request, place, List.of())));
        Arrays.stream(votes)
                .map(vote -> new RunEvent.Voted(vote, Optional.empty()))
                .forEach(events::add);
        var entries = new ArrayList<RunEntry>();
        events.forEach(event -> entries.add(new RunEntry(SampleRuns.RUN, entries.size() + 1L, NOW, event)));
        return RunProgress.of(entries);
    }

    /// A chat that vouches for its users as scripted, and records each account and place it was asked about.
    private static final class Doorman implements ChatPort.Queued {
        private final String chat;
        private final List<String> asked = new ArrayList<>();
        private Optional<Refusal> answer = Optional.empty();
        private boolean fails;

        Doorman(String chat) {
            this.chat = chat;
        }

        @Override
        public String chat() {
            return chat;
        }

        @Override
        public Optional<Refusal> refusalFor(People.Account account, Place place) {
            asked.add(account + " in " + place.room() + "/" + place.thread());
            if (fails) {
                throw new IllegalStateException("the chat answers nonsense");
            }
            return answer;
        }

        @Override
        public boolean showsWholePlan(RunId run) {
            return true;
        }

        @Override
        public void tellUnstored(Place place, Notice notice) {
            throw new AssertionError("the outbox has refused " + notice);
        }

        @Override
        public void wakeSender() {}
    }
}
