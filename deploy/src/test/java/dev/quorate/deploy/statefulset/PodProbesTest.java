package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.WritableKubernetes.HOST;
import static dev.quorate.deploy.statefulset.WritableKubernetes.TARGET;
import static dev.quorate.deploy.statefulset.WritableKubernetes.hold;
import static dev.quorate.deploy.statefulset.WritableKubernetes.start;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Probe.Result;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PodProbesTest {
    private final WritableKubernetes api = new WritableKubernetes("wiped");
    private final Probe admission = new Probe.Admission(hold());

    @Test
    void a_whole_plan_is_tried_on_an_untouched_pod_with_dry_runs_and_one_review_of_each_right() {
        var uid = api.uid();
        var probes = Stream.<PodAction>of(api.addHelper(), hold(), start(), new PodAction.ReleasePod(TARGET))
                .flatMap(action -> Stream.<Probe>of(new Probe.PodRights(action), new Probe.Admission(action)))
                .toArray(Probe[]::new);
        api.reviewed.clear();
        assertThat(probe(probes).values()).hasSize(8).containsOnly(new Result.Met());
        assertThat(api.sent).hasSize(4).allMatch(request -> request.startsWith("dry ") && request.endsWith(uid));
        assertThat(api.reviewed).hasSize(5).doesNotHaveDuplicates();
    }

    @Test
    void the_missing_rights_are_named() {
        api.deniedVerbs.addAll(List.of("patch", "create"));
        assertThat(probe(new Probe.PodRights(api.addHelper())).values())
                .containsExactly(new Result.Unmet(
                        "I lack the rights `patch` on pods/ephemeralcontainers and `create` on pods/exec"));
    }

    @Test
    void only_a_policy_makes_admission_unmet() {
        api.fail("patch", Kind.NOT_ADMITTED, false);
        assertThat(probe(admission).values()).containsExactly(new Result.Unmet("Kubernetes answers NOT_ADMITTED"));
        api.fail("patch", Kind.THROTTLED, false);
        assertThat(probe(admission).values()).containsExactly(new Result.Unreached("Kubernetes answers THROTTLED"));
        api.fail("patch", Kind.FORBIDDEN, false);
        assertThat(probe(admission)).isEmpty();
        api.failures.clear();
        api.recorded.fail("pod-", Kind.NOT_FOUND);
        assertThat(probe(admission)).isEmpty();
    }

    @Test
    void a_webhook_that_rewrites_the_held_image_is_found() {
        api.webhookImagePrefix = "mirror/";
        assertThat(probe(admission).values())
                .containsExactly(new Result.Unmet(
                        "an admission webhook changes the image HELD-FOR-REPAIR to mirror/HELD-FOR-REPAIR"));
    }

    @Test
    void the_volume_is_tried_only_through_the_helper_of_a_held_pod() {
        var movable = new Probe.MovableData(HOST, "/var/lib/etcd/data");
        assertThat(probe(movable)).isEmpty();
        api.withHelper();
        assertThat(probe(movable)).isEmpty();
        api.held();
        assertThat(probe(movable, new Probe.UnusedData(HOST, movable.path()))).containsOnlyKeys(movable);
    }

    private Map<Probe, Result> probe(Probe... probes) {
        return api.hosts.probe(HOST, List.of(probes), WritableKubernetes.DEADLINE);
    }
}
