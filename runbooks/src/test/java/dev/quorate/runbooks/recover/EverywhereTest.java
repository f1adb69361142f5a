package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.question.HealthQuestion;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The most advanced copy is kept on every version, wherever the settings are stored, with discovery or a static list,
/// and on learners too.
@Tag("slow")
class EverywhereTest {
    private static final String LIST =
            "node1=http://10.0.1.1:2380,node2=http://10.0.1.2:2380,node3=http://10.0.1.3:2380";

    record Where(SceneFactory drawing, boolean hasList) {
        Scene of(int voters) {
            var scene = drawing.of(voters);
            for (var number = 1; hasList && number <= voters; number++) {
                scene.host(number, EverywhereTest::listed);
            }
            return scene;
        }

        /// The first has the data and is down; the others came back with less.
        Scene outvoted(long revision) {
            return of(3).leads(2).revision(revision).silent(1).host(1, host -> stopped(host, 298));
        }

        @Override
        public String toString() {
            return drawing.flavor().word() + " " + drawing.version() + (hasList ? ", static list" : ", discovery");
        }
    }

    static Stream<Where> everywhere() {
        return Stream.of("3.4.23", "3.5.16", "3.5.36", "3.6.17")
                .flatMap(version -> Stream.of(Flavor.values()).map(flavor -> new SceneFactory(flavor, "http", version)))
                .flatMap(drawing -> Stream.of(new Where(drawing, false), new Where(drawing, true)));
    }

    private static void listed(SceneHost host) {
        host.environment.computeIfPresent("ETCD_DISCOVERY", (_, _) -> null);
        if (host.configFile.isPresent()) {
            host.configFile = host.configFile.map(file -> {
                var settings = new TreeMap<>(file.settings());
                settings.remove("discovery");
                settings.put("initial-cluster", LIST);
                return new HostView.ConfigFile(
                        file.path(),
                        file.text().replaceAll("discovery: .*", "initial-cluster: \"" + LIST + "\""),
                        settings);
            });
        } else if (host.arguments.stream().anyMatch(word -> word.startsWith("--discovery="))) {
            host.arguments = host.arguments.stream()
                    .map(word -> word.startsWith("--discovery=") ? "--initial-cluster=" + LIST : word)
                    .toList();
        } else {
            host.environment.put("ETCD_INITIAL_CLUSTER", LIST);
        }
    }

    private static void stopped(SceneHost host, long revision) {
        Flavor.idle(host);
        host.holds(revision, revision + 10, Shared.UNKNOWN);
    }

    private static void empty(SceneHost host) {
        Flavor.idle(host);
        host.end = Optional.of(new LogEnd(2, 8, 7, 2, false));
        host.database = Optional.of(DatabaseEnd.of(1, 8));
    }

    private static Plan recovering(Scene scene, int number) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1." + number, scene).plan();
    }

    private static void isKept(Runbook runbook, String line, Scene scene, String both) {
        assertThat(new RunbookCall(runbook, line, scene).refusal().text())
                .contains(both, "Keep etcd stopped on 10.0.1.");
    }

    @ParameterizedTest
    @MethodSource("everywhere")
    void members_that_came_back_empty_or_old_do_not_replace_the_one_with_the_data(Where where) {
        for (var revision : new long[] {1, 99}) {
            var scene = where.outvoted(revision);
            var both = "the running cluster has revision " + revision + ", while 10.0.1.1 has revision 298";
            isKept(new ReplaceMember(), "replace member 10.0.1.1", scene, both);
            isKept(new RemoveMember(), "remove member 10.0.1.1", scene, both);
            assertThat(new HealthQuestion()
                            .answer(Optional.empty(), scene.state(), Planner.NONE)
                            .text())
                    .contains("is degraded", both, "\n  recover cluster from 10.0.1.1\n");
            assertThat(recovering(scene, 1).steps())
                    .anyMatch(step -> step.title().endsWith("on 10.0.1.1 as a one-member cluster"));
        }
    }

    @ParameterizedTest
    @MethodSource("everywhere")
    void stopped_beside_two_empty_ones_it_starts_alone(Where where) {
        var scene = where.of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, host -> stopped(host, 298))
                .host(2, EverywhereTest::empty)
                .host(3, EverywhereTest::empty);
        var plan = recovering(scene, 1);
        assertThat(plan.steps()).anyMatch(step -> step.title().endsWith("on 10.0.1.1 as a one-member cluster"));
        assertThat(plan.steps())
                .extracting(step -> step.title())
                .contains("Compare the data of all members")
                .filteredOn(title -> title.startsWith("Disable "))
                .hasSize(2);
        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.2", scene)
                        .refusal()
                        .text())
                .contains("10.0.1.1 has newer data than 10.0.1.2: revision 298");
    }

    /// The learner was added before the power failed, and was in sync.
    @ParameterizedTest
    @MethodSource("everywhere")
    void a_learner_may_have_the_last_copy(Where where) {
        var scene = where.of(3)
                .revision(1)
                .host(
                        4,
                        host -> where.drawing()
                                .flavor()
                                .bend(host, "http", where.drawing().version()))
                .learner(4)
                .silent(4)
                .host(4, host -> stopped(host, 298));
        var both = "the running cluster has revision 1, while 10.0.1.4 has revision 298";
        isKept(new RemoveMember(), "remove member 10.0.1.4", scene, both);
        assertThat(new HealthQuestion()
                        .answer(Optional.empty(), scene.state(), Planner.NONE)
                        .text())
                .contains(both);
        var plan = recovering(scene, 4);
        assertThat(plan.actions(Action.StartAlone.class).map(Action.StartAlone::host))
                .containsExactly(Scene.address(4));
        assertThat(plan.actions(Action.SetAside.class)).hasSize(3);
        assertThat(plan.remarkTexts())
                .anyMatch(remark ->
                        remark.startsWith("WARNING: The running members have lost data") && remark.contains(both));
        assertThat(plan.forecast().last().voters()).isEqualTo(4);
    }

    /// No member answers, so only the databases show that the learner has no vote.
    @ParameterizedTest
    @MethodSource("everywhere")
    void a_learner_is_started_with_the_others_and_counts_as_no_voter(Where where) {
        var scene = where.of(4);
        for (var number = 1; number <= 4; number++) {
            scene.silent(number)
                    .host(number, host -> stopped(host, 298))
                    .host(
                            number,
                            host -> host.database =
                                    host.database.map(stored -> stored.withLearners(Set.of(Scene.id(4)))));
        }
        scene.host(3, SceneHost::wiped);
        assertThat(recovering(scene, 1).steps())
                .extracting(step -> step.title())
                .contains("Verify that 2 members are healthy")
                .filteredOn(title -> title.startsWith("Start "))
                .hasSize(3);
    }
}
