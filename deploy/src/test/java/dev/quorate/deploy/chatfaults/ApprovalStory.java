package dev.quorate.deploy.chatfaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.ForgeryStage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Alice asks for a repair and tries to approve it herself. Then her colleagues approve it. They type only commands
/// that the chat shows, and leave for the terminal only if the bot says so or cannot post at all.
final class ApprovalStory implements AutoCloseable {
    /// Where and how the last vote has counted.
    enum Ending {
        ON_CARD,
        ON_PLAIN_MESSAGES,
        IN_TERMINAL
    }

    private static final Pattern HINT =
            Pattern.compile("(?:by typing|That was all of plan).*?(approve [0-9a-f]{8}(?: on \\w+)?)");
    private static final String PLAIN_END = "That was all of plan";

    private final FailingService service;
    private final String chatName;
    private final String cluster;
    private final ForgeryStage stage;
    private final RemoteChat<?> chat;
    private boolean isInTerminal;

    /// `isLong`: the plan fits on no card, and needs two approvals.
    ApprovalStory(FailingService service, boolean isLong) {
        this.service = service;
        chatName = new Place(service.room(), "").chat();
        cluster = isLong ? ForgeryStage.LOST : "prod";
        var people = new HashMap<People.Account, Person>();
        for (var name : FailingService.PEOPLE) {
            var person = new Person(name, Set.of("etcd-oncall"));
            people.put(People.Account.ofId(chatName, service.idOf(name)), person);
            people.put(People.Account.ofId("unix", name), person);
        }
        stage = new ForgeryStage(
                new MemoryPeople(people), Map.of(cluster, List.of(service.room(), ForgeryStage.CONSOLE)));
        stage.catchUp();
        chat = service.start(
                stage,
                new RemoteChat.Dependencies(
                        stage.store(),
                        _ -> List.of(service.idOf("bob")),
                        stage.engine()::chooseEndpoint,
                        new WallClock(),
                        Optional.empty(),
                        ChatDecorator.NONE));
    }

    /// `isMute`: the bot can post nothing in the chat.
    void ask(boolean isMute) {
        Await.until("the connection", () -> chat.receiveFailure().isEmpty());
        var words = (cluster.equals(ForgeryStage.LOST) ? "recover cluster from 10.0.1.1" : "replace member 10.0.1.2")
                + " because a disk died";
        service.mention("alice", words);
        Await.until(
                "a plan, or the way to one",
                () -> stage.run(cluster).isPresent()
                        || service.transcript().contains("can send this command in the terminal"));
        isInTerminal = isMute || stage.run(cluster).isEmpty();
        if (stage.run(cluster).isEmpty()) {
            stage.says("alice", words);
            Await.until("a plan", () -> stage.run(cluster).isPresent());
        }
        if (!isInTerminal) {
            Await.untilAfter(
                    Duration.ofMinutes(1),
                    "the call for bob",
                    () -> service.transcript().contains(service.mentionOf("bob")));
        }
        if (isMute) {
            service.mention("bob", command());
            assertThat(awaitAnswer(0))
                    .as("a vote on a plan that the chat never showed")
                    .isInstanceOf(RunEvent.VoteRefused.class);
        }
    }

    Ending approve(boolean clicks) {
        assertThat(vote("alice", clicks)).isInstanceOf(RunEvent.VoteRefused.class);
        if (!isInTerminal) {
            awaitInChat("The vote does not count");
        }
        for (var person :
                List.of("bob", "carol").subList(0, run().request().rule().approvals())) {
            assertThat(run().state()).isEqualTo(RunState.WAITING);
            assertThat(stage.acts()).isEmpty();
            var answer = vote(person, clicks);
            if (answer instanceof RunEvent.VoteRefused refused) {
                follow(refused.refusal());
                answer = vote(person, false);
            }
            assertThat(answer)
                    .isInstanceOfSatisfying(
                            RunEvent.Voted.class,
                            voted -> assertThat(voted.planProof())
                                    .map(PlanProof::chat)
                                    .contains(isInTerminal ? "console" : chatName));
        }
        Await.until("the end of the run", () -> run().state() != RunState.WAITING && run().state() != RunState.RUNNING);
        assertThat(run().state()).as(run().last()).isEqualTo(RunState.DONE);
        if (isInTerminal) {
            return Ending.IN_TERMINAL;
        }
        awaitInChat("Approved by bob");
        return service.transcript().contains(PLAIN_END) ? Ending.ON_PLAIN_MESSAGES : Ending.ON_CARD;
    }

    private void follow(Refusal refusal) {
        if (refusal.why().contains("plain messages")) {
            awaitInChat(PLAIN_END);
        } else {
            awaitInChat("bob and carol can vote in the terminal");
            isInTerminal = true;
        }
    }

    private RunEvent vote(String person, boolean clicks) {
        var before = answers().size();
        if (isInTerminal) {
            stage.says(person, command());
        } else if (!clicks
                || !service.clickApprove(
                        person,
                        stage.metadata(chatName, "card/" + run().run()).orElseThrow(),
                        run().digest().hex())) {
            service.mention(
                    person,
                    HINT.matcher(service.transcript())
                            .results()
                            .findFirst()
                            .orElseThrow()
                            .group(1));
        }
        return awaitAnswer(before);
    }

    private RunEvent awaitAnswer(int earlier) {
        return Await.value(
                "the answer to a vote", () -> answers().stream().skip(earlier).findFirst());
    }

    private List<RunEvent> answers() {
        return stage.store().auditRecord().entries(run().run()).stream()
                .map(RunEntry::event)
                .filter(event -> event instanceof RunEvent.Voted || event instanceof RunEvent.VoteRefused)
                .toList();
    }

    private String command() {
        return ApprovalDecision.approveCommand(run().request(), run().votes());
    }

    private RunProgress run() {
        return stage.run(cluster).orElseThrow();
    }

    private void awaitInChat(String words) {
        Await.until(words, () -> service.transcript().contains(words));
    }

    @Override
    public void close() {
        chat.close();
        stage.close();
    }
}
