package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.DriftText;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.StateDrift;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A StatefulSet without a `command`, whose settings are in a ConfigMap.
@Tag("programs")
final class ConfigMapSettingsTest {
    private static final String CONFIG_MAP = "configmaps/settings";

    @Test
    void aChangedConfigMapStopsThePlan() {
        var cluster = withSettings("wiped");
        var plan = planReplacement(cluster);
        assertThat(findDrift(plan, plan.fingerprint(), cluster)).isEmpty();

        cluster.api.edit(CONFIG_MAP, map -> map.withObject("/data").put("ETCD_DATA_DIR", "/var/lib/etcd/other"));

        assertThat(DriftText.of(findDrift(plan, plan.fingerprint(), cluster), plan.fingerprint(), Map.of()))
                .isEqualTo("etcd's settings in a ConfigMap have changed");
    }

    @Test
    void aRunThatWasStoredWithoutTheConfigMapGoesOn() {
        var cluster = withSettings("wiped");
        var plan = planReplacement(cluster);
        var stored = new TreeMap<>(plan.fingerprint().facts());

        assertThat(stored.keySet().removeIf(key -> key.startsWith("configmap/")))
                .isTrue();
        assertThat(findDrift(plan, new Fingerprint(stored), cluster)).isEmpty();
    }

    @Test
    void aRoleWithoutTheConfigMapChangesNoDiagnosis() {
        var cluster = withSettings("healthy");
        cluster.api.fail(CONFIG_MAP, Kind.FORBIDDEN);

        assertThat(cluster.diagnose().text())
                .isEqualTo(new RecordedCluster("healthy").diagnose().text());
    }

    private static RecordedCluster withSettings(String fault) {
        var cluster = new RecordedCluster(fault).allowRepairs().editContainers(container -> {
            container.remove("command");
            container.putArray("envFrom").addObject().putObject("configMapRef").put("name", "settings");
        });
        cluster.api.replace(CONFIG_MAP, "{\"data\": {\"ETCD_DATA_DIR\": \"/var/lib/etcd/data\"}}");
        return cluster;
    }

    private static Plan planReplacement(RecordedCluster cluster) {
        var planned = cluster.plan("replace member etcd-1");
        assertThat(planned).isInstanceOf(Plan.class);
        return (Plan) planned;
    }

    private static List<Fingerprint.Difference> findDrift(Plan plan, Fingerprint baseline, RecordedCluster cluster) {
        return StateDrift.findUnexplained(plan, 0, baseline, Fingerprint.of(cluster.observe()));
    }
}
