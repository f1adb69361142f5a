package dev.quorate.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.ServerVerdict;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that our predicted verdict matches etcd's, on 3.4 and on every other etcd given to these tests. Each
/// situation has its own cluster and runs its rows in order. Refused changes come first, because they change nothing.
/// What a row adds is removed again, unless it says `to stay`.
///
/// - `V/H`: voters and how many of them answer, before the change
/// - `old refuses`: servers before 3.5.30 and 3.6.11 refuse, because they require every voter to be connected
@ParameterizedClass(name = "{0}")
@MethodSource("binaries")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("adapters")
final class PredictedVerdictTest {
    @Parameter
    private Path binary;

    private final TreeMap<String, FaultyCluster> scenarios = new TreeMap<>();

    static List<Path> binaries() {
        return EtcdBinary.all();
    }

    /// Starts all clusters together, because etcd waits five seconds before it counts a member as connected.
    @BeforeParameterizedClassInvocation
    void startClusters() {
        scenarios.put("one", new FaultyCluster(binary, 1));
        scenarios.put("two", new FaultyCluster(binary, 2));
        scenarios.put("three", new FaultyCluster(binary, 3));
        scenarios.put("three, one dead", new FaultyCluster(binary, 3));
        scenarios.put("five, one dead", new FaultyCluster(binary, 5));
        scenarios.put("five, two dead", new FaultyCluster(binary, 5));
        scenarios.put("three and a learner", new FaultyCluster(binary, 3));
        scenarios.put("three and a learner left behind", new FaultyCluster(binary, 3));
        scenarios.values().forEach(FaultyCluster::form);
        at("three, one dead").kill(1);
        at("five, one dead").kill(1);
        at("five, two dead").kill(2);
        scenarios.values().forEach(FaultyCluster::settle);
        at("three and a learner").join();
        at("three and a learner left behind").join();
        at("three and a learner left behind").leaveLearnerBehind();
    }

    @AfterParameterizedClassInvocation
    void endClusters() {
        scenarios.values().forEach(FaultyCluster::close);
        scenarios.clear();
    }

    private FaultyCluster at(String name) {
        return requireNonNull(scenarios.get(name), name);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        one                             | 1/1 | remove the leader           | refuses
        one                             | 1/1 | add a learner               | takes
        one                             | 1/1 | add a voter to stay         | takes
        two                             | 2/2 | add a learner               | takes
        two                             | 2/2 | add a voter                 | takes
        two                             | 2/2 | remove a follower           | takes
        two                             | 1/1 | remove the leader           | refuses
        three                           | 3/3 | add a voter                 | takes
        three                           | 3/3 | add a learner to stay       | takes
        three                           | 3/3 | add a learner               | refuses
        three                           | 3/3 | promote the learner         | refuses
        three                           | 3/3 | add a voter to stay         | takes
        three                           | 4/3 | add a voter                 | old refuses
        three                           | 4/3 | remove a follower           | takes
        three                           | 3/2 | remove a follower           | refuses
        three                           | 3/2 | add a voter                 | refuses
        three                           | 3/2 | remove the unstarted voter  | takes
        three                           | 2/2 | remove the learner          | takes
        three                           | 2/2 | remove a follower           | takes
        three, one dead                 | 3/2 | add a learner               | refuses
        three, one dead                 | 3/2 | add a voter                 | refuses
        three, one dead                 | 3/2 | remove a follower           | refuses
        three, one dead                 | 3/2 | remove a dead voter         | takes
        three, one dead                 | 2/2 | add a learner               | takes
        five, one dead                  | 5/4 | add a learner               | old refuses
        five, one dead                  | 5/4 | add a voter                 | old refuses
        five, one dead                  | 5/4 | remove a follower           | takes
        five, one dead                  | 4/3 | add a learner               | old refuses
        five, one dead                  | 4/3 | remove a follower           | takes
        five, one dead                  | 3/2 | remove a follower           | refuses
        five, one dead                  | 3/2 | remove a dead voter         | takes
        five, two dead                  | 5/3 | add a learner               | refuses
        five, two dead                  | 5/3 | add a voter                 | refuses
        five, two dead                  | 5/3 | remove a follower           | refuses
        five, two dead                  | 5/3 | remove a dead voter         | takes
        five, two dead                  | 4/3 | add a learner               | old refuses
        five, two dead                  | 4/3 | remove a dead voter         | takes
        five, two dead                  | 3/3 | add a learner               | takes
        three and a learner             | 3/3 | add a learner               | refuses
        three and a learner             | 3/3 | promote the learner         | takes
        three and a learner             | 4/4 | remove a follower           | takes
        three and a learner left behind | 3/3 | promote the learner         | refuses
        three and a learner left behind | 3/3 | add a voter                 | takes
        three and a learner left behind | 3/3 | remove the learner          | takes
        """)
    void etcd_says_what_was_predicted(String name, String votersAndHealthy, String words, String verdict) {
        var scenario = at(name);
        var now = scenario.seen(votersAndHealthy);
        var change = change(words, now);
        var predicted = ServerVerdict.predicted(change, now);
        assertThat(predicted.isEmpty()).as("predicted: %s", predicted).isEqualTo(takes(verdict, now));

        var outcome = scenario.ask(change, now, predicted.isEmpty());
        assertThat(outcome instanceof CallOutcome.Done)
                .as("predicted: %s, etcd: %s", predicted, outcome)
                .isEqualTo(predicted.isEmpty());
        assertThat(outcome).isNotInstanceOf(CallOutcome.Unknown.class);
        if (predicted.isEmpty() && words.startsWith("add ") && !words.endsWith(" to stay")) {
            scenario.takeBack(change);
        }
    }

    private static boolean takes(String verdict, ClusterHealth.Clear now) {
        var healthy = (ClusterHealth.Healthy) requireNonNull(now.health().get(now.leader()));
        return switch (verdict) {
            case "takes" -> true;
            case "refuses" -> false;
            case "old refuses" -> healthy.version().addsWithQuorumOnly();
            default -> throw new IllegalArgumentException(verdict);
        };
    }

    private static Change change(String words, ClusterHealth.Clear now) {
        return switch (words) {
            case "add a learner", "add a learner to stay" -> new Change.AddLearner(newMember());
            case "add a voter", "add a voter to stay" -> new Change.AddVoter(newMember());
            case "promote the learner" ->
                new Change.Promote(now.learners().getFirst().peerUrls().getFirst());
            case "remove the learner" ->
                new Change.RemoveMember(now.learners().getFirst().id());
            case "remove the leader" -> new Change.RemoveMember(now.leader());
            case "remove a follower" ->
                new Change.RemoveMember(now.healthyVoters().stream()
                        .filter(member -> !member.id().equals(now.leader()))
                        .findFirst()
                        .orElseThrow()
                        .id());
            case "remove a dead voter" ->
                new Change.RemoveMember(now.voters().stream()
                        .filter(member -> member.started() && !now.healthy(member))
                        .findFirst()
                        .orElseThrow()
                        .id());
            case "remove the unstarted voter" ->
                new Change.RemoveMember(now.voters().stream()
                        .filter(member -> !member.started())
                        .findFirst()
                        .orElseThrow()
                        .id());
            default -> throw new IllegalArgumentException(words);
        };
    }

    private static Url newMember() {
        return new Url("http", "127.0.0.1", FreePorts.claim());
    }
}
