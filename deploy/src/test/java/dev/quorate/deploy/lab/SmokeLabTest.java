package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The change of size and the recovery that every `deploy/test` makes, on one cluster with Debian's etcd.
@Tag("lab")
@Tag("smoke")
final class SmokeLabTest {
    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void a_cluster_grows_shrinks_and_is_recovered_from_its_new_member_with_all_its_data()
            throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(Kind.of("etcd", "bookworm").withTls(), 4, "--spare", "1", "--static")) {
            fixture.does("add member node4 at 10.0.1.4", 1, 2, 3);
            fixture.does("remove member 10.0.1.1", 2, 3);
            fixture.endsWithVoters(2, 3, 4);
            var before = keysAndValues(fixture);

            ProceduresLabTest.losesDisk(2);
            ProceduresLabTest.losesDisk(3);
            Lab.hurt(4, "kill");
            fixture.recovers("recover cluster from 10.0.1.4");

            fixture.endsWithVoters(2, 3, 4);
            assertThat(keysAndValues(fixture)).isEqualTo(before);
        }
    }

    /// Leaves out the revision, which the recovery's test write may raise.
    private static String keysAndValues(LabFixture fixture) {
        var data = fixture.etcd().data(2);
        return data.substring(data.indexOf('['));
    }
}
