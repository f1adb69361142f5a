package dev.quorate.deploy.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodNamesPageTest {
    private static final String LONG_NAME = "(?<!://)etcd-\\d\\.etcd";

    @Test
    void the_pages_and_exports_of_a_replacement_call_pods_by_their_own_names() {
        try (var stage = new PageStage(
                Map.of("store", PageStage.OPS),
                (name, clock) -> new SimulatedStatefulSet(name, 3, new Version(3, 6, 17), clock))) {
            var pods = ((SimulatedStatefulSet) stage.cluster("store")).pods();
            pods.wipe(1);
            stage.clock.advance(Duration.ofSeconds(70));
            pods.advance();
            stage.look("store");
            var visitor = stage.signedIn("alice", PageStage.OPS);
            assertThat(visitor.get("/clusters/store").body()).contains("etcd-1").doesNotContainPattern(LONG_NAME);

            var run = stage.ask("store", "replace member etcd-1", "it is empty");
            var page = "/runs/" + run;
            assertThat(visitor.get(page).body())
                    .contains("://etcd-1.etcd.store.svc.cluster.local:2380")
                    .doesNotContainPattern(LONG_NAME);

            stage.decide("bob", run, "approve %s");
            stage.await(run, RunState.DONE);
            for (var path : List.of(page, page + "?export=md", page + "?export=html", "/record")) {
                assertThat(visitor.get(path).body().lines().filter(line -> line.matches(".*" + LONG_NAME + ".*")))
                        .as(path)
                        .isEmpty();
                assertThat(visitor.get(path).body()).contains("member etcd-1");
            }
        }
    }
}
