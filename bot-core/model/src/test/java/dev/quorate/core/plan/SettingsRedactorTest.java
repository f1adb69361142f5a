package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SettingsRedactorTest {
    @Test
    void of_a_hosts_own_file_a_room_reads_the_names_of_its_keys_alone() {
        assertThat(SettingsRedactor.redact("""
            # old: https://discovery.etcd.io/3e86b59982e49066
            data-dir: /var/lib/etcd
            "discovery": https://discovery.etcd.io/c0ffee
            client-transport-security:
              key-file: /etc/etcd/key.pem
              password: hunter2
            name: "node2"
            force-new-cluster: true
            """)).isEqualTo("""
                # as on the host: data-dir, "discovery", client-transport-security
                name: "node2"
                force-new-cluster: true
                """);
    }

    @Test
    void a_file_that_is_all_ours_is_shown_as_it_is() {
        var ours = "ETCD_INITIAL_CLUSTER=a=https://10.0.1.1:2380\nETCD_INITIAL_CLUSTER_STATE=existing\n";
        assertThat(SettingsRedactor.redact(ours)).isEqualTo(ours);
    }
}
