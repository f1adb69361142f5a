package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The three procedures on a cluster with a static list. `deploy/testbed/procedures` chooses release, flavor and TLS.
/// The default is the newest 3.6 as kubeadm installs it.
@Tag("lab")
@Tag("kubernetes")
final class ProceduresLabTest {
    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    static Stream<Arguments> installations() {
        return Stream.of(System.getProperty("procedures", "3.6.17:kubeadm:tls").split(",", -1))
                .map(one -> Arguments.of((Object[]) one.split(":", -1)));
    }

    @ParameterizedTest(name = "etcd {0}, {1}, {2}")
    @MethodSource("installations")
    void a_member_is_replaced_the_cluster_recovered_and_its_size_changed(
            String version, String flavor, String transport) throws InterruptedException, IOException {
        var kind = new Kind(flavor, version.startsWith("3.4.") ? "bookworm" : "trixie", transport.equals("tls"));
        var passed = new ArrayList<String>();
        try (var fixture = LabFixture.on(kind, 4, "--spare", "1", "--static", "--etcd", version)) {
            assertThat(fixture.health()).contains(version);
            var unitFiles = files(kind);
            losesDisk(2);
            fixture.awaitsLeaderOn(1, 3);
            assertThat(fixture.does("replace member 10.0.1.2", 1, 3).text())
                    .as("etcd's own log")
                    .contains("became follower");
            fixture.endsWithVoters(1, 2, 3);
            passed.add("replace");

            losesDisk(2);
            losesDisk(3);
            Lab.hurt(1, "kill");
            fixture.recovers("recover cluster from 10.0.1.1");
            fixture.endsWithVoters(1, 2, 3);
            passed.add("recover");

            fixture.does("restart member 10.0.1.3", 1, 2);
            fixture.does("save snapshot", 1, 2);
            for (var host = 1; host <= 3; host++) {
                losesDisk(host);
            }
            fixture.recovers("restore cluster from latest");
            passed.add("restore");

            fixture.does("add member node4 at 10.0.1.4", 1, 2, 3);
            fixture.does("remove member 10.0.1.1", 2, 3);
            fixture.endsWithVoters(2, 3, 4);
            assertThat(files(kind)).isEqualTo(unitFiles);
            passed.add("change size");
        } finally {
            System.out.printf("| %s | %s | %s | %s |%n", version, flavor, transport, String.join(", ", passed));
        }
    }

    private static List<String> files(Kind kind) throws InterruptedException {
        return Lab.on(2, "systemctl cat " + kind.unit() + "; sudo grep -rs . /etc/kubernetes/manifests; true")
                .out();
    }

    static void losesDisk(int host) throws InterruptedException {
        Lab.hurt(host, "kill");
        Lab.on(host, "sudo find /var/lib/etcd* \\( -name member -o -name wal \\) -prune -exec rm -r {} +");
    }
}
