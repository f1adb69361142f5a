package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.WritableKubernetes.DEADLINE;
import static dev.quorate.deploy.statefulset.WritableKubernetes.FOCUS;
import static dev.quorate.deploy.statefulset.WritableKubernetes.HOST;
import static dev.quorate.deploy.statefulset.WritableKubernetes.IMAGE;
import static dev.quorate.deploy.statefulset.WritableKubernetes.POD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.WalResult;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.Right;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepairFactsTest {
    private final WritableKubernetes api = new WritableKubernetes("wiped");

    @Test
    void the_right_to_patch_is_asked_every_two_seconds_and_outlives_a_failure_to_ask() {
        assertThat(api.pod().repair().helperImage()).contains("busybox:1.37");
        api.deniedVerbs.add("patch");
        assertThat(api.pod().repair().helperImage()).isPresent();
        assertThat(api.reviewed).containsExactly(new Right("store", "patch", "pods", "", "etcd-1"));
        api.clock.advance(Duration.ofSeconds(2));
        api.fail("review", Kind.UNAVAILABLE, false);
        assertThat(api.pod().repair().helperImage()).isPresent();
        api.clock.advance(Duration.ofSeconds(2));
        api.failures.clear();
        assertThat(api.pod().repair().helperImage()).isEmpty();
    }

    @Test
    void a_held_pod_has_its_image_from_the_annotation_or_else_from_a_template_of_its_revision() {
        api.recorded.edit(
                "statefulset",
                set -> set.withObject("/spec/template/spec/containers/0").put("image", "etcd:v3.5.1"));
        assertThat(api.held().pod().repair().usualImage()).contains(IMAGE);
        assertThat(api.observe(Optional.empty()).etcdVersion()).isEqualTo(Version.parse("3.6.17"));
        api.recorded.edit(POD, pod -> pod.withObject("/metadata").remove("annotations"));
        assertThat(api.pod().repair().usualImage()).contains("etcd:v3.5.1");
        api.recorded.edit(POD, pod -> pod.withObject("/metadata/labels").put("controller-revision-hash", "older"));
        assertThat(api.pod().repair().usualImage()).isEmpty();
    }

    @Test
    void a_container_that_kubelet_has_not_reported_waits_and_the_status_is_from_before() {
        assertThat(api.held().pod().repair().isHoldSeen()).isTrue();
        var _ = api.act(WritableKubernetes.start());
        var repair = api.pod().repair();
        assertThat(repair.isHoldSeen()).isFalse();
        assertThat(repair.containers().getLast())
                .isEqualTo(new PodRepairFacts.Ephemeral("join-1", new PodFacts.Waiting("", "")));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void an_older_kubelet_shows_the_hold_by_naming_the_image(boolean inEvent) {
        var complaint = "Failed to apply default image tag \"HELD-FOR-REPAIR\"";
        var uid = api.uid();
        api.held().recorded.edit(POD, pod -> pod.withObject("/status").remove("observedGeneration"));
        assertThat(api.pod().repair().isHoldSeen()).isFalse();
        if (inEvent) {
            api.recorded.edit(
                    "events",
                    list -> list.putArray("items")
                            .addObject()
                            .put("type", "Warning")
                            .put("message", complaint)
                            .putObject("involvedObject")
                            .put("uid", uid));
        } else {
            api.recorded.edit(
                    POD,
                    pod -> pod.withObject("/status/containerStatuses/0/state/waiting")
                            .put("message", complaint));
        }
        assertThat(api.pod().repair().isHoldSeen()).isTrue();
    }

    @Test
    void the_volume_is_read_only_with_a_helper_and_either_a_focus_or_a_hold() {
        assertThat(api.observe(Optional.of(FOCUS)).data()).isEmpty();
        assertThat(api.withHelper().observe(Optional.empty()).data()).isEmpty();
        assertThat(api.scripts.ran).isEmpty();
        assertThat(api.observe(Optional.of(FOCUS)).freeBytes()).isEqualTo(7);
        assertThat(api.held().observe(Optional.empty()).data().map(HostView.DataDirectory::path))
                .contains("/var/lib/etcd/data");
        api.scripts.isBroken = true;
        assertThat(api.observe(Optional.of(FOCUS)).data()).isEmpty();
        assertThat(api.pod().unread()).containsExactly("the volume of etcd-1 cannot be read: it has no sh");
    }

    @Test
    void the_helper_of_the_focus_comes_before_the_newest() {
        api.held()
                .recorded
                .edit(
                        POD,
                        pod -> pod.withArray("/spec/ephemeralContainers")
                                .addObject()
                                .put("name", "quorate-helper-0"));
        api.report("quorate-helper-0", "running").scripts.ran.clear();
        api.observe(Optional.of(FOCUS));
        api.observe(Optional.empty());
        assertThat(api.scripts.ran).containsExactly("look in quorate-helper-1", "look in quorate-helper-0");
    }

    @Test
    void a_log_counts_as_at_rest_only_in_a_stopped_pod() {
        var data = FOCUS.dataDirectory();
        assertThat(api.hosts.readWalInUse(HOST, data, DEADLINE)).isInstanceOf(WalResult.NotRead.class);
        assertThat(api.withHelper().hosts.readWal(HOST, data, DEADLINE)).isInstanceOf(WalResult.NotRead.class);
        assertThat(api.hosts.readWalInUse(HOST, data, DEADLINE)).isInstanceOf(WalResult.Damaged.class);
        assertThat(api.held().hosts.readWal(HOST, data, DEADLINE)).isInstanceOf(WalResult.Damaged.class);
    }
}
