package dev.quorate.deploy.people;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.Sample;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that approval takes two people, whatever accounts they use. Every account asks once and every other one
/// approves, using the whole engine and a configuration file. The asker's other accounts never count; all others do.
@Tag("slow")
@Tag("simulations")
final class TwoPeopleTest {
    private static final Duration LIFE_OF_A_PLAN = Duration.ofMinutes(15);

    private static final Map<String, String> ROOMS = Map.of(
            "slack", "slack:C024BE91L",
            "discord", "discord:1098765432109876543",
            "unix", "console:ops");

    /// Who asked and who approved.
    private record Pair(Account asker, Account approver) {}

    private enum Answer {
        COUNTED,
        SELF_APPROVAL,
        REFUSED_OTHERWISE
    }

    @TempDir
    Path temporary;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final MemoryAuditRecord journal = new MemoryAuditRecord();

    @Test
    void of_all_pairs_of_accounts_those_of_two_people_count_and_no_other() {
        var people = ManyPeople.accounts();
        Map<Account, String> names = new HashMap<>();
        people.forEach((name, accounts) -> accounts.forEach(account -> names.put(account, name)));
        Map<Pair, Answer> answers = new HashMap<>();
        var askers = Sample.of(6, people.values().stream().flatMap(List::stream));
        try (var engine = engine()) {
            for (var asker : askers) {
                // In each round everybody votes from one account: none is refused for having voted already.
                IntStream.range(0, ROOMS.size()).forEach(round -> {
                    var voters = people.values().stream()
                            .filter(accounts -> accounts.size() > round)
                            .map(accounts -> accounts.get(round))
                            .filter(voter -> !voter.equals(asker))
                            .toList();
                    answers.putAll(round(engine, asker, voters));
                });
            }
        }
        assertThat(names).hasSize(120);
        assertThat(people).hasSize(50);
        assertThat(answers).hasSize(Sample.size(6, 120) * 119);
        assertThat(answers)
                .allSatisfy((pair, answer) -> assertThat(answer)
                        .isEqualTo(
                                Objects.equals(names.get(pair.asker()), names.get(pair.approver()))
                                        ? Answer.SELF_APPROVAL
                                        : Answer.COUNTED));
        assertThat(answers).containsValue(Answer.SELF_APPROVAL);
    }

    @Test
    void nobody_is_called_to_approve_what_they_asked_for_in_whatever_chat() {
        var asker = ManyPeople.accounts().firstEntry();
        try (var engine = engine()) {
            says(engine, asker.getValue().getFirst(), "replace member 10.0.1.2 because its disk died");
            Await.until("a plan", () -> !journal.runs().isEmpty());
        }
        var request = RunProgress.of(journal.entries(journal.runs().getFirst())).request();
        var people = configuration("").people();
        assertThat(ROOMS.keySet())
                .allSatisfy(chat -> assertThat(people.approvers(chat, request))
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(ManyPeople.accounts().entrySet().stream()
                                .filter(person -> !person.getKey().equals(asker.getKey()))
                                .flatMap(person -> person.getValue().stream())
                                .filter(account -> account.chat().equals(chat))
                                .map(Account::id)
                                .toList()));
    }

    private Map<Pair, Answer> round(Engine engine, Account asker, List<Account> voters) {
        var before = journal.runs().size();
        says(engine, asker, "replace member 10.0.1.2 because its disk died");
        Await.until("a plan", () -> journal.runs().size() > before);
        var run = journal.runs().getFirst();
        var plan = RunProgress.of(journal.entries(run)).request().digest().hex();
        voters.forEach(voter -> says(engine, voter, "approve " + plan));
        Await.until("an event for each vote", () -> journal.entries(run).size() == 1 + voters.size());
        var answers = answers(run, asker);
        clock.advance(LIFE_OF_A_PLAN.plusSeconds(1));
        engine.runPeriodicTasks();
        return answers;
    }

    private Map<Pair, Answer> answers(RunId run, Account asker) {
        Map<Pair, Answer> answers = new HashMap<>();
        journal.entries(run).stream().skip(1).map(RunEntry::event).forEach(event -> {
            switch (event) {
                case RunEvent.Voted(var vote, _) ->
                    answers.put(new Pair(asker, account(vote.account())), Answer.COUNTED);
                case RunEvent.VoteRefused(_, var account, var refusal) ->
                    answers.put(
                            new Pair(asker, account(account)),
                            refusal.why().contains("approve their own plan")
                                    ? Answer.SELF_APPROVAL
                                    : Answer.REFUSED_OTHERWISE);
                default -> throw new IllegalStateException("only votes were to happen, and not " + event);
            }
        });
        return answers;
    }

    private static Account account(String text) {
        var words = text.split(":", 2);
        return Account.ofId(words[0], words[1]);
    }

    private static void says(Engine engine, Account account, String text) {
        var room = Objects.requireNonNull(ROOMS.get(account.chat()));
        engine.handle(IncomingMessage.addressed(account, new Place(room, "said by " + account.id()), text));
    }

    /// Somebody who never votes must approve too, so that no vote begins a run and each is counted by itself.
    private Engine engine() {
        var rule = new Rule(
                ManyPeople.accounts().size(), Set.of("etcd-oncall"), LIFE_OF_A_PLAN, true, false, false, false);
        var cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
        cluster.wipeMemberData(2);
        var configuration = configuration("  absent: {unix: absent, groups: [etcd-oncall]}\n");
        var rooms = configuration.clusters().getFirst().inventory().rooms();
        var engine = TestBot.builder(clock, journal.toStore())
                .cluster(cluster.inventory(rooms), cluster)
                .rule(rule)
                .people(configuration.people())
                .build();
        engine.connect(List.of(
                new ScriptedChat("slack", "slack"),
                new ScriptedChat("discord", "discord"),
                new ScriptedChat("console", "unix")));
        return engine;
    }

    private Configuration configuration(String morePeople) {
        var yaml = ConfigurationFolder.WHOLE.replaceFirst("(?s)people:.*?(?=policy:)", ManyPeople.yaml() + morePeople);
        var file = ConfigurationFolder.in(temporary).write(yaml);
        return ConfigurationFile.read(file);
    }
}
