package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.SettingQuestion;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whoever wants to change a setting gets a line that etcd accepts, and a safe way to restart.
final class SettingQuestionTest {
    private final StringBuilder answers = new StringBuilder();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bump the quota from 2 to 8gb | quota-backend-bytes 8gb
        Raise the QUOTA to 8 GB, please | quota-backend-bytes 8GB
        raise db size limit | quota-backend-bytes
        raise the quota by 2gb | quota-backend-bytes
        the quota is 2gb and we need to raise it | quota-backend-bytes
        raise the quota on 10.0.1.2 to 4g? | quota-backend-bytes 4g
        raise the quota and set snapshot count to 5000000 | quota-backend-bytes
        set heartbeat interval to 250ms. | heartbeat-interval 250ms
        election timeout 5s | election-timeout 5s
        turn on auto compaction | auto-compaction-retention on
        disable auto-compaction on node2 | auto-compaction-retention off
        set auto compaction to 2 weeks | auto-compaction-retention 2weeks
        set auto compaction mode to revision | auto-compaction-mode revision
        debug logging | log-level debug
        turn off debug logging | log-level info
        ETCD_SNAPSHOT_COUNT="10000" | snapshot-count 10000
        add `--metrics=extensive` | metrics extensive
        set peer cert file to /etc/Peer.pem | peer-cert-file /etc/Peer.pem
        --discovery-password=hunter2 | discovery-password
        change the name of the metrics, and debug the etcd version |
        restore /config/quota |
        raise the cpu quota |
        """)
    void a_sentence_names_a_setting_and_its_new_value(String sentence, String arguments) {
        assertThat(SettingQuestion.findIn(sentence).map(SettingQuestion::arguments))
                .isEqualTo(Optional.ofNullable(arguments));
    }

    @Test
    void each_installation_gets_its_own_syntax_and_restart() {
        ask(
                "an environment file",
                scene(Flavor.ETCD),
                "quota 8gb",
                "quota",
                "ETCD_SNAPSHOT_COUNT=010000",
                "corrupt-check-time 1day",
                "listen-metrics-urls http://10.0.1.1:2381");
        ask(
                "a configuration file",
                scene(Flavor.CONFIG_FILE),
                "auto-compaction 8",
                "grpc-keepalive-timeout 30s",
                "log-outputs stderr",
                "peer-cert-allowed-cn etcd,peer",
                "socket-reuse-port on");
        ask("a file of etcd 3.6", scene(Flavor.CONFIG_FILE, "3.6.5"), "auto-compaction 8");
        ask("a file of etcd 3.5.14", scene(Flavor.CONFIG_FILE, "3.5.14"), "peer-cert-allowed-cn etcd");
        ask("a retention without a mode", withKey("auto-compaction-retention", "8"), "auto-compaction 8");
        ask("etcd 3.2", scene(Flavor.ETCD, "3.2.21"), "auto-compaction on");
        ask(
                "etcd 3.7 with an old variable",
                scene(Flavor.ETCD, "3.7.4")
                        .host(1, host -> host.environment.put("ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME", "1h")),
                "corrupt-check-time 1h");
        ask(
                "one host has it",
                scene(Flavor.ETCD).host(2, host -> host.environment.put("ETCD_ELECTION_TIMEOUT", "5000")),
                "election-timeout 5s");
        ask("one host is unread", scene(Flavor.ETCD).withoutHost(3), "heartbeat 200ms");
        ask("no login", new Ward().withoutSsh().seen(), "quota 4g");
        ask("no login", new Ward().withoutSsh().seen(), "auto-compaction on", "peer-crl-file /etc/crl.pem");
        ask("kubeadm", kubeadm(), "quota 4g");
        ask("kubeadm, degraded", kubeadm().silent(2), "quota 4g");
        ask("pods", pods(), "quota 4g");
        Golden.matches("setting-edits", answers.toString());
    }

    @Test
    void a_harmful_change_gets_a_warning_or_no_line() {
        ask(
                "3 GiB of data",
                new Ward()
                        .database(3L << 30, 1L << 30)
                        .everywhere(Metric.QUOTA, 4L << 30)
                        .seen(),
                "quota 3g");
        ask("full", scene(Flavor.ETCD).alarm(Scene.id(1), Alarm.Kind.NOSPACE), "quota 16g");
        ask(
                "by revision",
                scene(Flavor.ETCD).host(1, host -> host.environment.put("ETCD_AUTO_COMPACTION_MODE", "revision")),
                "auto-compaction on");
        ask("etcd 3.6", scene(Flavor.ETCD, "3.6.5"), "enable-v2 on", "initial-corrupt-check on");
        ask("etcd 3.5.16", scene(Flavor.ETCD), "max-learners 2");
        ask("etcd 3.5.7", scene(Flavor.ETCD, "3.5.7"), "tls-min-version TLS1.3");
        ask("a patch from the future", scene(Flavor.ETCD, "3.5.99"), "max-learners 2");
        ask("a file from the future", scene(Flavor.CONFIG_FILE, "3.8.0"), "max-learners 2", "peer-crl-file /crl.pem");
        ask("a downgrade is installed", scene(Flavor.ETCD).version(1, "3.6.5"), "max-learners 2");
        ask("a key that etcd ignores", withKey("client-crl-file", "/etc/crl.pem"), "client-crl-file /etc/crl.pem");
        ask("a file of etcd 3.4", scene(Flavor.CONFIG_FILE, "3.4.23"), "peer-cert-allowed-cn etcd");
        ask(
                "healthy",
                scene(Flavor.ETCD),
                "quota 8",
                "quota 99999999999999gb",
                "heartbeat 250ms",
                "election-timeout 1m",
                "log-level loud",
                "cors `@here`",
                "data-dir /mnt",
                "force-new-cluster on",
                "force-new-cluster off",
                "listen-peer-urls",
                "qouta 8g",
                "colour",
                "");
        Golden.matches("setting-risks", answers.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"discovery-password", "auth-token", "listen-client-urls", "snapshot-count"})
    void a_secret_is_not_shown(String flag) {
        var secret = "https://root:hunter2@host";
        var seen = scene(Flavor.ETCD, "3.6.5")
                .host(1, host -> host.environment.put(SettingNames.toVariable(flag), secret))
                .state();

        var report = SettingQuestion.of(flag, Optional.of(secret)).answer(Optional.empty(), seen, Planner.NONE);

        assertThat(report.text()).contains("in a form that I do not show").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        max-new-things | set to 7 on 10.0.1.1
        new-password | in a form that I do not show
        new-gate | set, in a form
        unset-thing | not set
        qouta | setting quota-backend-bytes
        snapshot-count | To change it
        """)
    void a_release_that_the_bot_does_not_know_may_have_any_flag(String flag, String answer) {
        var seen = scene(Flavor.ETCD, "3.9.0")
                .host(1, host -> {
                    host.environment.put("ETCD_MAX_NEW_THINGS", "7");
                    host.environment.put("ETCD_NEW_PASSWORD", "hunter2");
                    host.environment.put("ETCD_EXPERIMENTAL_NEW_GATE", "on");
                })
                .state();

        var report = SettingQuestion.of(flag, Optional.empty()).answer(Optional.empty(), seen, Planner.NONE);

        assertThat(report.text())
                .contains("I do not know the settings of etcd 3.9.0.", answer)
                .doesNotContain("I know no setting", "hunter2");
    }

    @Test
    void a_restart_that_would_fail_is_told_before_the_edit() {
        Planner refusing =
                (_, _) -> Optional.of(new Refusal(RefusalCode.HOST_NOT_READY, "No.", "A key is missing.", "Add it."));

        var report = SettingQuestion.of("quota", Optional.of("4g"))
                .answer(Optional.empty(), scene(Flavor.ETCD).state(), refusing);

        assertThat(report.text()).containsSubsequence("A key is missing.", "=4294967296");
    }

    private static Scene scene(Flavor flavor) {
        return scene(flavor, "3.5.16");
    }

    private static Scene scene(Flavor flavor, String version) {
        return new SceneFactory(flavor, "http", version).of(3);
    }

    private static Scene withKey(String key, String value) {
        return scene(Flavor.CONFIG_FILE).host(1, host -> {
            var file = host.configFile.orElseThrow();
            var settings = new TreeMap<>(file.settings());
            settings.put(key, value);
            host.configFile = Optional.of(new HostView.ConfigFile(file.path(), file.text(), settings));
        });
    }

    private static Scene kubeadm() {
        return scene(Flavor.ETCD).withoutHost(1).withoutHost(2).withoutHost(3).launched(Launch.Kind.KUBEADM);
    }

    private static Scene pods() {
        var scene = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            scene.host(
                    number,
                    host -> host.owner =
                            ScenePod.of("uid", "etcd", new PodFacts.Running(Scene.AT), ScenePod.NO_REPAIR));
        }
        return scene;
    }

    private void ask(String situation, Scene scene, String... commands) {
        ask(situation, scene.state(), commands);
    }

    private void ask(String situation, ClusterState seen, String... commands) {
        for (var command : commands) {
            var words = command.split(" ", 2);
            var question = SettingQuestion.of(words[0], Stream.of(words).skip(1).findFirst());
            var report = question.answer(Optional.empty(), seen, Planner.NONE);
            answers.append(
                    "## %s: `setting %s`\n%s\n%s\n\n".formatted(situation, command, report.text(), report.buttons()));
        }
    }
}
