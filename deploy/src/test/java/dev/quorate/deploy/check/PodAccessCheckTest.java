package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.wiring.ScriptedKubernetes;
import dev.quorate.kubernetes.PodHosts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodAccessCheckTest {
    private final ScriptedKubernetes api = new ScriptedKubernetes();

    @Test
    void each_missing_right_is_a_warning_with_its_cure() {
        assertThat(check())
                .containsExactly(
                        "ok    pod etcd-0 of main: I can read it, 0 ms",
                        "warn  pod etcd-0 of main: The log of etcd-0 cannot be read: no right to pods/etcd-0/log."
                                + "  - if that is a missing"
                                + " right, allow `get` on pods/log in my Role",
                        "warn  pod etcd-0 of main: a diagnosis would be incomplete: no right to services/etcd  - if"
                                + " that is a missing right, compare my Role with the one that `quorate init` writes");
    }

    @Test
    void with_all_rights_a_pod_has_one_line() {
        api.put("pods/etcd-0/log", "");
        api.put("services/etcd", "{}");
        assertThat(check()).containsExactly("ok    pod etcd-0 of main: I can read it, 0 ms");
    }

    private List<String> check() {
        var pods = new PodHosts(
                api,
                Optional.empty(),
                new StatefulSetName("store", "etcd"),
                Optional.empty(),
                Optional.empty(),
                new SettableClock(Instant.EPOCH),
                new Redactor());
        return new PodAccessCheck(new ClusterName("main"), pods)
                .run(new Address("etcd-0.etcd.store.svc"), Duration.ofMinutes(1)).stream()
                        .map(CheckLine::format)
                        .toList();
    }
}
