package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster that has split, on real hosts.
@Tag("lab")
@Tag("flavors")
final class SplitLabTest {

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void the_side_that_is_kept_loses_none_of_the_writes_that_go_on_meanwhile()
            throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(Kind.of("etcd", "bookworm").withTls(), 3)) {
            Lab.hurt(2, "own-cluster");
            Await.until("a write to the other side", () -> fixture.etcd().put(2, "apart/1", "x"));
            fixture.awaitsLeaderOn(1, 3);

            try (var counter = Counter.at(fixture.etcd(), List.of(1, 3))) {
                fixture.recovers(
                        "recover cluster from 10.0.1." + (fixture.etcd().leads(1) ? 3 : 1));
                counter.endsWithEveryNumberAt(2);
            }

            fixture.endsWithVoters(1, 2, 3);
            assertThat(fixture.etcd().keys(2, "apart/")).isEmpty();
            assertThat(Lab.on(2, "sudo grep -rl apart/1 /var/lib/etcd").text()).contains("-copy/snap/db");
        }
    }
}
