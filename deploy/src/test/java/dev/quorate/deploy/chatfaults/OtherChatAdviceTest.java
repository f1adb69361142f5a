package dev.quorate.deploy.chatfaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.ForgeryStage;
import dev.quorate.runbooks.stage.AwayChat;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Alice asks in a Slack that shows no plan. Her only account is there.
final class OtherChatAdviceTest {
    private static final String REQUEST = "replace member 10.0.1.2 because its disk died";

    @Test
    void two_others_who_have_a_terminal_are_told_to_start_over_there_and_that_works() throws InterruptedException {
        try (var stage = askInSlack("bob", "carol")) {
            var plan = newestRun(stage).digest().brief();
            stage.says("bob", "approve " + plan);
            var denial = "deny " + plan + " because the chat fails";
            stage.awaitAtTheConsole(
                    "bob and carol can start over in the terminal (`quorate chat --room ops` on the bot's machine)."
                            + " There, say `"
                            + denial + "`");
            stage.says("bob", denial);
            stage.atTheConsole(RunState.DENIED);
            stage.advance(Duration.ofSeconds(1));
            stage.says("bob", REQUEST);
            Await.until("a second plan", () -> stage.runs().size() == 2);
            stage.says("carol", "approve " + newestRun(stage).digest().brief());
            stage.atTheConsole(RunState.DONE);
        }
    }

    @Test
    void one_person_with_a_terminal_is_not_sent_there() throws InterruptedException {
        try (var stage = askInSlack("bob")) {
            stage.says("bob", "approve " + newestRun(stage).digest().brief());
            stage.awaitAtTheConsole("Too few people can use another chat.");
            assertThat(newestRun(stage).state()).isEqualTo(RunState.WAITING);
        }
    }

    private static ForgeryStage askInSlack(String... withTerminal) {
        var people = new HashMap<People.Account, Person>();
        var groups = Set.of("etcd-oncall");
        FailingService.PEOPLE.forEach(name -> people.put(People.Account.ofId("slack", name), new Person(name, groups)));
        List.of(withTerminal).forEach(name -> people.put(People.Account.ofId("unix", name), new Person(name, groups)));
        var stage =
                new ForgeryStage(new MemoryPeople(people), Map.of("prod", List.of("slack:C1", ForgeryStage.CONSOLE)));
        stage.connect(new AwayChat("slack", false));
        stage.engine()
                .handle(IncomingMessage.addressed(
                        People.Account.ofId("slack", "alice"), new Place("slack:C1", "t"), REQUEST));
        Await.until("a plan", () -> stage.run("prod").isPresent());
        return stage;
    }

    private static RunProgress newestRun(ForgeryStage stage) {
        return stage.run("prod").orElseThrow();
    }
}
