package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A wiped volume of a StatefulSet is repaired from Slack, on a real Kubernetes with TLS, a password and a writer.
@Tag("lab")
@Tag("statefulset")
final class SlackPodLabTest {
    private static final Duration BOOT = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @Test
    void a_wiped_volume_is_replaced_from_a_channel() throws Exception {
        Lab.shut();
        var up = Program.run(
                Map.of(),
                BOOT,
                Lab.checkout().resolve("deploy/lab").toString(),
                "up",
                "--flavor",
                "statefulset",
                "--tls",
                "--auth",
                "--load");
        up.requireSuccess();
        var endpoints = IntStream.range(0, 3)
                .mapToObj(ordinal -> "https://etcd-" + ordinal + ".etcd.store.svc.cluster.local:2379")
                .collect(Collectors.joining("\", \""));
        var edits = Map.of(
                "http://10.0.1.1:2379\", \"http://10.0.1.2:2379\", \"http://10.0.1.3:2379",
                endpoints,
                "ssh: {user: core, key: %1$s/id_ed25519, known-hosts: %1$s/known_hosts}".formatted(Lab.STATE),
                "kubernetes: {namespace: store, statefulset: etcd, kubeconfig: %s/kubernetes/admin.conf, tls-secret: etcd-client, password-secret: etcd-root/password}"
                        .formatted(Lab.STATE));
        try (var room = SlackRoom.in(folder, "slack-pod-thread.txt", edits)) {
            Lab.run("break", "etcd-1", "wipe");
            Await.until(
                    "the cause",
                    () -> room.bot().says("alice", "diagnose").text().contains("volume is empty"));

            var card = room.asks(SlackRoom.ALICE, "replace member etcd-1 because its volume is empty");
            room.clicks(SlackRoom.ALICE, card, "approve");
            room.isTold(SlackRoom.ALICE, "approve their own plan");
            room.clicks(SlackRoom.BOB, card, "approve");
            room.reads(card, ".log]");
            room.reads(card, "Result:");
            room.cardEnds(card, "Done");

            assertThat(room.thread(card))
                    .contains("Running: approved by bob", "Journal of etcd on etcd-1")
                    .doesNotContain("systemctl");
            assertThat(room.slack().violations()).isEmpty();
        }
        Lab.run("load", "stop");
        Lab.run("load", "check");
    }
}
