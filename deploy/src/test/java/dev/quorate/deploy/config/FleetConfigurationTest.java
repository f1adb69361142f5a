package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.ApproversText;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.chat.People.Account;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a company with many clusters writes: `defaults`, a policy per cluster, and several accounts per person.
final class FleetConfigurationTest {
    private static final ClusterName PROD = new ClusterName("prod");
    private static final ClusterName STAGING = new ClusterName("staging");
    private static final String FLEET = """
        store: sqlite:quorate.db
        defaults:
          ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}
          tls: {ca: ca.pem}
          auth: {username: root, password-file: etcd-password}
          rooms: ["console:ops", "console:all"]
          policy: {changing: {approvals: 2}}
        clusters:
          prod:
            endpoints: ["https://10.0.1.1:2379"]
          staging:
            endpoints: ["http://10.0.2.1:2379"]
            SSH: {Port: 2222}
            auth: none
            rooms: ["console:dev"]
            policy: {changing: {approvals: 1, from: [dev]}}
        people:
          alice: {unix: [alice@corp.example, alice2], slack: [U024BE7LH, U024BE7LX], groups: [etcd-oncall]}
          bob: {unix: CORP\\bob, groups: [etcd-oncall, dev]}
        policy: {changing: {expires: 1h}}
        chats: {console: {socket: chat.sock}}
        """;

    @TempDir
    Path temporary;

    private Configuration read(String yaml) {
        return ConfigurationFile.read(ConfigurationFolder.in(temporary).write(yaml));
    }

    private String complaint(String old, String now) {
        assertThat(FLEET).contains(old);
        return ConfigurationFolder.in(temporary).complaint(FLEET.replace(old, now));
    }

    @Test
    void a_cluster_inherits_what_it_does_not_write() {
        var prod = read(FLEET).clusters().getFirst();

        assertThat(prod.ssh().orElseThrow().port()).isEqualTo(22);
        assertThat(prod.tls()).isPresent();
        assertThat(prod.auth()).isPresent();
        assertThat(prod.inventory().rooms()).containsExactly("console:ops", "console:all");
    }

    @Test
    void sections_are_merged_lists_are_replaced_and_none_removes() {
        var staging = read(FLEET).clusters().getLast();

        assertThat(staging.ssh().orElseThrow().user()).isEqualTo("core");
        assertThat(staging.ssh().orElseThrow().port()).isEqualTo(2222);
        assertThat(staging.inventory().rooms()).containsExactly("console:dev");
        assertThat(staging.auth()).isEmpty();
        assertThat(staging.tls()).isEmpty();
    }

    @Test
    void a_wrong_default_is_reported_once_at_its_own_line() {
        assertThat(complaint("user: core", "user: 'c c'").lines())
                .singleElement()
                .asString()
                .startsWith("quorate.yaml:3: clusters.prod.ssh.user (from defaults): not a login name");
        assertThat(complaint("  tls:", "  colour: red\n  tls:").lines())
                .singleElement()
                .asString()
                .startsWith("quorate.yaml:4: clusters.prod.colour (from defaults): unknown key");
        assertThat(complaint("Port: 2222", "Port: 0")).startsWith("quorate.yaml:13: clusters.staging.SSH.Port: not a");
        assertThat(complaint("  tls:", "  cluster-id: 1f\n  tls:"))
                .isEqualTo(
                        "quorate.yaml:4: defaults.cluster-id: clusters cannot share this; write it under each cluster");
    }

    @Test
    void a_clusters_policy_changes_only_what_it_names() {
        var policy = read(FLEET).policy();

        assertThat(policy.forCluster(PROD).ruleFor(Risk.CHANGING).approvals()).isEqualTo(2);
        assertThat(policy.forCluster(STAGING).ruleFor(Risk.CHANGING).approvals())
                .isEqualTo(1);
        assertThat(policy.forCluster(STAGING).ruleFor(Risk.CHANGING).expires()).isEqualTo(Duration.ofHours(1));
        assertThat(policy.forCluster(STAGING).ruleFor(Risk.DISASTER)).isEqualTo(policy.ruleFor(Risk.DISASTER));
        assertThat(complaint("from: [dev]", "from: [qa]"))
                .startsWith("quorate.yaml:16: clusters.staging.policy.changing: nobody is in the group qa");
    }

    @Test
    void a_rule_that_applies_to_no_cluster_needs_no_people() {
        assertThat(complaint("{expires: 1h}", "{from: [nobody]}")).contains("nobody is in the group nobody");
        assertThat(read(FLEET.replace("{expires: 1h}", "{from: [nobody]}")
                                .replace("{approvals: 2}", "{from: [etcd-oncall]}"))
                        .clusters())
                .hasSize(2);
    }

    @Test
    void approvers_are_told_for_the_clusters_of_the_room() {
        var read = read(FLEET);
        var people = Optional.of(read.people().all());

        assertThat(ApproversText.of(read.policy(), List.of(STAGING), people))
                .startsWith("A changing plan needs 1 approval from dev: bob.");
        assertThat(ApproversText.of(read.policy(), List.of(PROD, STAGING), people))
                .contains(
                        "In prod:\nA changing plan needs 2 approvals", "In staging:\nA changing plan needs 1 approval");
    }

    @Test
    void all_accounts_of_a_person_are_that_person() {
        var people = read(FLEET).people();

        assertThat(people.accounts("alice"))
                .extracting(Account::toString)
                .containsExactlyInAnyOrder(
                        "unix:alice@corp.example", "unix:alice2", "slack:U024BE7LH", "slack:U024BE7LX");
        assertThat(people.findByAccount(Account.of("unix:CORP\\bob"))).isEqualTo(people.findByName("bob"));
        assertThat(complaint("CORP\\bob", "[bob, alice2]"))
                .contains("people.bob.unix[1]: the account alice2 belongs to alice");
        assertThat(complaint("CORP\\bob", "\"CORP\\bob\"")).contains("write single quotes");
    }
}
