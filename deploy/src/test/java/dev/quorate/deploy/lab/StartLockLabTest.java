package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A stopped or retired host stays stopped under real systemd and kubelet, whatever a playbook does.
@Tag("lab")
@Tag("flavors")
final class StartLockLabTest {
    private static final String PLAYBOOK =
            "sudo sh -c 'rm -f /etc/systemd/system/etcd.service.d/z*; systemctl daemon-reload; systemctl unmask etcd;"
                    + " systemctl enable etcd; systemctl restart etcd'";
    private static final String KUBEADM_PLAYBOOK =
            "sudo sh -c 'kubeadm init phase etcd local --config /etc/kubernetes/kubeadm.yaml;"
                    + " cp /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/etcd.yaml; systemctl restart kubelet'";

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void a_unit_stays_stopped_and_patroni_runs_and_restarts() throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(Kind.of("kubespray", "bookworm"), 3)) {
            Lab.on(
                    2,
                    "printf '[Unit]\\n"
                            + "Requires=etcd.service\\n"
                            + "After=etcd.service\\n"
                            + "[Service]\\n"
                            + "ExecStart=/bin/sleep infinity\\n"
                            + "[Install]\\n"
                            + "WantedBy=multi-user.target\\n"
                            + "' | sudo tee /etc/systemd/system/patroni.service && sudo systemctl enable --now"
                            + " patroni");
            var invocation = "systemctl show --value -p InvocationID patroni";
            var before = Lab.on(2, invocation).text();

            fixture.does("stop member 10.0.1.2", 1, 3);

            assertThat(Lab.on(2, invocation).text()).isEqualTo(before);
            Lab.on(2, PLAYBOOK);
            Lab.on(2, "sudo systemctl restart patroni");
            assertThat(Lab.on(2, "systemctl is-active etcd patroni").out()).containsExactly("inactive", "active");
            Lab.hurt(2, "reboot");
            assertThat(Lab.on(2, "systemctl show --value -p ActiveState etcd").out())
                    .containsExactly("inactive");
            assertThat(Lab.on(2, "systemctl status --full etcd || true").text())
                    .contains("locked by Quorate", "start member 10.0.1.2", "zz-locked-by-quorate.conf");
            assertThat(revokeAccess(2)).contains("zz-locked-by-quorate.conf, which keeps etcd from starting");

            fixture.follows("start member 10.0.1.2");
            fixture.endsWithVoters(1, 2, 3);
        }
    }

    @Test
    void a_pod_stays_stopped_and_retired_while_kubelet_runs() throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(Kind.of("kubeadm", "bookworm"), 3)) {
            fixture.does("stop member 10.0.1.2", 1, 3);
            staysWithoutPod(2);
            fixture.follows("start member 10.0.1.2");

            fixture.does("remove member 10.0.1.2", 1, 3);
            staysWithoutPod(2);
            assertThat(revokeAccess(2)).contains("kept the directory", "kept the backup /var/lib/etcd/member.quorate-");
            fixture.does("add member node2 at 10.0.1.2", 1, 3);

            fixture.endsWithVoters(1, 2, 3);
        }
    }

    /// kubelet reads its folder when it starts, and says that it passes over the directory.
    private static void staysWithoutPod(int host) throws InterruptedException {
        Lab.on(host, KUBEADM_PLAYBOOK);
        Lab.hurt(host, "reboot");
        Await.until(
                "kubelet's look at its folder",
                () -> Lab.on(host, "sudo journalctl -b -u kubelet").text().contains("is a directory"));
        assertThat(Lab.on(host, "ps -e -o comm=").out()).contains("kubelet").doesNotContain("etcd");
        assertThat(Lab.on(host, "systemctl status --full kubelet").text())
                .contains("active (running)", "locked by Quorate");
    }

    /// Runs the script for a user that does not exist, so the bot keeps its login.
    private static String revokeAccess(int host) throws IOException, InterruptedException {
        var script = Lab.checkout().resolve("deploy/src/main/resources/dev/quorate/deploy/setup/revoke-access.sh");
        Files.writeString(
                Lab.file(host, "root/revoke-access.sh"),
                Files.readString(script).replace("@MEMBER_USER@", "absent"));
        return Lab.on(host, "sudo sh /root/revoke-access.sh member").text();
    }
}
