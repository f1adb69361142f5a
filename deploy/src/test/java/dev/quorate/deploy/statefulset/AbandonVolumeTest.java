package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.WritableKubernetes.POD;
import static dev.quorate.deploy.statefulset.WritableKubernetes.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.Right;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AbandonVolumeTest {
    private final WritableKubernetes api = new WritableKubernetes("lost-node");
    private final String claimUid = api.pod().claim().orElseThrow().uid();
    private final PodAction.AbandonVolume abandon =
            new PodAction.AbandonVolume(TARGET, api.uid(), "data-etcd-1", claimUid, "disk");
    private final List<String> deletions = List.of(
            "delete persistentvolumeclaims/data-etcd-1 " + claimUid, "delete pods/etcd-1 " + api.uid() + " force");

    @Test
    void the_claim_goes_first_and_the_next_pod_is_left_alone() {
        putVolume("Retain", claimUid);
        assertThat(api.act(abandon)).isInstanceOf(CallOutcome.Done.class);
        replacePod();
        assertThat(api.act(abandon)).isInstanceOf(CallOutcome.Done.class);
        assertThat(api.sent).isEqualTo(deletions);
    }

    @Test
    void a_failure_after_the_claim_is_no_refusal_and_the_repetition_checks_the_volume_again() {
        putVolume("Retain", claimUid);
        api.fail("delete pods", Kind.FORBIDDEN, false);
        assertThat(api.act(abandon))
                .isEqualTo(
                        new CallOutcome.Unknown("the claim data-etcd-1 is deleted, but Kubernetes answers FORBIDDEN"));
        api.failures.clear();
        api.sent.clear();
        putVolume("Delete", claimUid);
        assertRefused("patch pv disk");

        putVolume("Retain", claimUid);
        api.fail("delete persistentvolumeclaims", Kind.NOT_FOUND, false);
        assertThat(api.act(abandon)).isInstanceOf(CallOutcome.Done.class);
        assertThat(api.sent).isEqualTo(deletions);
    }

    @Test
    void nothing_is_deleted_unless_volume_claim_and_pod_are_as_planned() {
        assertRefused("NOT_FOUND");
        putVolume("Retain", "another-claim");
        assertRefused("no longer belongs to the claim");
        putVolume("Retain", claimUid);
        replacePod();
        assertRefused("not the pod that this plan has checked");
    }

    @Test
    void the_preflight_reads_the_policy_and_only_tries_the_deletions() {
        var retained = new Probe.RetainedVolume(TARGET, "disk");
        var probes = List.of(retained, new Probe.Admission(abandon), new Probe.PodRights(abandon));
        putVolume("Retain", claimUid);
        assertThat(probe(List.copyOf(probes)).values()).hasSize(3).containsOnly(new Probe.Result.Met());
        assertThat(api.sent)
                .isEqualTo(deletions.stream().map(request -> "dry " + request).toList());
        assertThat(api.reviewed).contains(new Right("", "get", "persistentvolumes", "", "disk"));
        putVolume("Delete", claimUid);
        assertThat(probe(List.of(retained)).get(retained)).isInstanceOf(Probe.Result.Unmet.class);
    }

    private Map<Probe, Probe.Result> probe(List<Probe> probes) {
        return api.hosts.probe(TARGET.host(), probes, WritableKubernetes.DEADLINE);
    }

    private void replacePod() {
        api.recorded.edit(
                POD, pod -> pod.withObject("/metadata").put("uid", "next").remove("deletionTimestamp"));
    }

    private void putVolume(String policy, String claim) {
        api.recorded.replace("/api/v1/persistentvolumes/disk", """
            {"spec": {"persistentVolumeReclaimPolicy": "%s", "claimRef": {"uid": "%s"}}}
            """.formatted(policy, claim));
    }

    private void assertRefused(String why) {
        assertThat(api.act(abandon))
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains(why));
        assertThat(api.sent).isEmpty();
    }
}
