package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.kubernetes.MountedCertificates;
import dev.quorate.kubernetes.StatefulSetLayout;
import dev.quorate.runbooks.stage.Golden;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RoleManifestTest {
    @Test
    void the_role_names_each_object_and_changes_none() {
        var manifest = new RoleManifest(layout(List.of("data-etcd-0", "data-etcd-1")), List.of("client", "root"), true);
        Golden.matches("statefulset-role", manifest.render().stripTrailing());
    }

    @Test
    void the_role_for_repairs_names_each_object_that_it_may_change() {
        var manifest = new RoleManifest(layout(List.of("data-etcd-0", "data-etcd-1")), List.of("client"), true);
        Golden.matches("statefulset-repair-role", manifest.renderRepairs().stripTrailing());
    }

    @Test
    void a_rule_without_names_is_left_out_because_it_would_grant_every_object() {
        assertThat(new RoleManifest(layout(List.of()), List.of(), false).render())
                .doesNotContain("secrets", "configmaps", "persistentvolumeclaims", "portforward");
        assertThat(new RoleManifest(layout(List.of()), List.of(), false).renderRepairs())
                .doesNotContain("persistentvolumeclaims");
    }

    private static StatefulSetLayout layout(List<String> claims) {
        return new StatefulSetLayout(
                new StatefulSetName("store", "etcd"),
                List.of(),
                List.of("etcd-0", "etcd-1"),
                claims,
                claims.isEmpty() ? List.of() : List.of("etcd-settings"),
                "etcd-headless",
                "etcd",
                true,
                new MountedCertificates(List.of(), Optional.empty(), Optional.empty(), Optional.empty()),
                Optional.empty());
    }
}
