package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DropIn;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.host.Fixtures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HostFactsParserTest {
    private static final String NO_FLAGS = "User s 'etcd'";
    private static final Instant MIDDLE = Instant.parse("2026-11-22T15:37:08Z");

    @Test
    void a_running_member_is_read_from_what_its_host_answered() {
        var facts = facts("look-running.out", Optional.empty());
        assertThat(facts.machineId()).isEqualTo("efa71f6921d396f17e1370fc349d19b5");
        assertThat(facts.bootId()).isEqualTo("0d7be8700b234a188d0646277ca070f0");
        assertThat(facts.hostName()).isEqualTo("node3");
        assertThat(facts.etcdVersion()).contains(new Version(3, 4, 23));
        assertThat(facts.freeBytes()).isEqualTo(209674L * 4096);
        assertThat(facts.skew().abs()).isLessThan(Duration.ofSeconds(1));
        assertThat(facts.data()).hasValueSatisfying(data -> {
            assertThat(data.path()).isEqualTo("/var/lib/etcd2");
            assertThat(data.mode()).isEqualTo("755");
            assertThat(data.owner()).isEqualTo("etcd");
            assertThat(data.entries()).containsExactly("member");
            assertThat(data.wal()).contains(new WalIdentity(member(), cluster()));
        });
    }

    @Test
    void the_files_of_a_member_say_what_a_copy_takes_and_when_they_were_written() {
        var report = new ScriptOutput(
                List.of(new ScriptOutput.Pair("directory", "/var/lib/etcd2"), new ScriptOutput.Pair("mode", """
                    755 etcd 1700000000 1700000500 8
                    700 etcd 1700000100 1700000500 0
                    600 etcd 1700000100 1700000700 131072
                    600 etcd 1700000300 1700000600 40\
                    """)));
        var reading = new HostFactsParser(report, Optional.of("/var/lib/etcd2"), Optional.empty());
        assertThat(reading.parseFacts(MIDDLE).memberBytes()).isEqualTo(512L * 131112);
        var data = reading.parseFacts(MIDDLE).data().orElseThrow();
        assertThat(data.owner()).isEqualTo("etcd");
        assertThat(data.times())
                .contains(new DataTimes(
                        Instant.ofEpochSecond(1_700_000_700), Optional.of(Instant.ofEpochSecond(1_700_000_100))));
    }

    @Test
    void a_brief_observation_shows_the_owner_of_files_that_were_just_moved_into_place() {
        var report = "boot\0b00f\0directory\0/data\0mode\0" + "700 etcd 1 1 8%s\0end\0\0";
        var empty = reading(report.formatted(""), Optional.of("/data")).parseFacts(MIDDLE);

        var moved = reading(report.formatted("\n700 root 1 1 8"), Optional.of("/data"))
                .updateFacts(empty);

        assertThat(empty.ownersBesides("etcd")).isEmpty();
        assertThat(moved.orElseThrow().ownersBesides("etcd")).containsExactly("root");
    }

    @Test
    void a_tool_has_a_version_of_its_own() {
        var report = new ScriptOutput(List.of(
                new ScriptOutput.Pair("tool", "/usr/bin/etcdctl"),
                new ScriptOutput.Pair("version", "etcd Version: 3.4.23\nGit SHA: Not provided"),
                new ScriptOutput.Pair("tool-version", "/usr/bin/etcdctl etcdctl version: 3.4.27\nAPI version: 3.4")));
        var facts = new HostFactsParser(report, Optional.empty(), Optional.empty()).parseFacts(MIDDLE);
        assertThat(facts.etcdVersion()).contains(new Version(3, 4, 23));
        assertThat(facts.restorerVersion()).contains(new Version(3, 4, 27));
    }

    /// A timeout from a slow stop is no reason to give a start more time.
    @Test
    void a_timeout_counts_for_a_unit_that_was_never_ready() {
        var reply = Fixtures.reply(
                "Result s 'timeout'", "ExecMainStartTimestampMonotonic t 500", "ActiveEnterTimestampMonotonic t %s");
        assertThat(UnitParser.of(reply.formatted("0")).orElseThrow().lastResult())
                .isEqualTo("timeout");
        assertThat(UnitParser.of(reply.formatted("600")).orElseThrow().lastResult())
                .isEmpty();
    }

    @Test
    void the_unit_is_what_systemd_computed() {
        var unit = unit("look-running.out");
        assertThat(unit.name()).isEqualTo("etcd2.service");
        assertThat(unit.fragmentPath()).isEqualTo("/lib/systemd/system/etcd2.service");
        assertThat(unit.user()).isEqualTo("etcd");
        assertThat(unit.restart()).isEqualTo("always");
        assertThat(unit.mainPid()).isEqualTo(2183);
        assertThat(unit.arguments()).containsExactly("/usr/bin/etcd");
        assertThat(unit.loadedDropIns()).containsExactly("/etc/systemd/system/etcd2.service.d/20-cloudinit.conf");
        assertThat(unit.dropIns())
                .containsExactly(new DropIn(
                        "/etc/systemd/system/etcd2.service.d/20-cloudinit.conf",
                        "ada39267f9372b24a6bc3908143517b5ff3b9cfc619d1193f6ee3d33bac8f5c2"));
        assertThat(unit.environment())
                .containsEntry("ETCD_NAME", "efa71f6921d396f17e1370fc349d19b5")
                .containsEntry("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379,http://0.0.0.0:4001")
                .hasSize(8);
    }

    @Test
    void a_masked_unit_computes_nothing_and_its_directory_is_seen_through_the_focus() {
        var facts = facts("look-masked.out", Optional.of("/var/lib/etcd2"));
        var unit = unit("look-masked.out");
        assertThat(unit.masked()).isTrue();
        assertThat(unit.stopped()).isTrue();
        assertThat(unit.environment()).isEmpty();
        assertThat(unit.arguments()).isEmpty();
        assertThat(unit.loadedDropIns()).isEmpty();
        assertThat(unit.dropIns()).hasSize(1);
        assertThat(facts.data().orElseThrow().wal()).contains(new WalIdentity(member(), cluster()));
        assertThat(facts("look-masked.out", Optional.empty()).data()).isEmpty();
    }

    @Test
    void debians_unit_takes_its_settings_from_a_file_too_and_its_directory_may_not_exist_yet() {
        var facts = facts("look-debian.out", Optional.empty());
        var unit = unit("look-debian.out");
        assertThat(unit.environmentFiles()).containsExactly("/etc/default/etcd");
        assertThat(unit.environment())
                .containsEntry("ETCD_NAME", "node3")
                .containsEntry("ETCD_DATA_DIR", "/var/lib/etcd/default");
        assertThat(unit.arguments()).containsExactly("/usr/bin/etcd", "$DAEMON_ARGS");
        assertThat(facts.data()).hasValueSatisfying(data -> {
            assertThat(data.path()).isEqualTo("/var/lib/etcd/default");
            assertThat(data.exists()).isFalse();
            assertThat(data.entries()).isEmpty();
            assertThat(data.wal()).isEmpty();
        });
        assertThat(facts.freeBytes()).isPositive();
    }

    @Test
    void a_settings_file_beats_the_unit_and_unset_beats_both() {
        var reply = Fixtures.reply(
                "Environment as 4 'A=unit' 'B=unit' 'C=unit' 'D=unit'", "UnsetEnvironment as 2 'C' 'D=other'");
        var unit = UnitParser.of(reply)
                .orElseThrow()
                .toFacts(List.of(), List.of("A=first\nB=first", "B=\"second\""), Optional.empty(), List.of());
        assertThat(unit.environment())
                .containsOnly(Map.entry("A", "first"), Map.entry("B", "second"), Map.entry("D", "unit"));
    }

    @Test
    void a_user_that_the_unit_does_not_name_is_not_made_up() {
        assertThat(unitOf("User s ''", "").user()).isEmpty();
        assertThat(unitOf("User s 'etcd'", "").user()).isEqualTo("etcd");
    }

    @Test
    void what_a_boot_makes_of_the_unit_is_told_in_systemds_words() {
        assertThat(unitOf("UnitFileState s 'disabled'", "").startsAtBoot()).isFalse();
        assertThat(unitOf("UnitFileState s 'enabled'", "").startsAtBoot()).isTrue();
        assertThat(unitOf("UnitFileState s 'enabled-runtime'", "").enablement()).isEqualTo("enabled-runtime");
    }

    @Test
    void a_slash_at_the_end_of_the_data_directory_means_nothing() {
        var properties = Fixtures.reply("Id s 'etcd.service'", "Environment as 1 'ETCD_DATA_DIR=/var/lib/etcd2/'");
        var report = new ScriptOutput(List.of(
                new ScriptOutput.Pair("unit", "etcd.service"),
                new ScriptOutput.Pair("properties", properties),
                new ScriptOutput.Pair("directory", "/var/lib/etcd2"),
                new ScriptOutput.Pair("mode", "700 etcd 8"),
                new ScriptOutput.Pair("entry", "member")));
        var data = new HostFactsParser(report, Optional.empty(), Optional.empty())
                .parseFacts(MIDDLE)
                .data()
                .orElseThrow();
        assertThat(data.path()).isEqualTo("/var/lib/etcd2");
        assertThat(data.hasMember()).isTrue();
    }

    @Test
    void files_of_ours_are_seen_with_their_checksums() {
        var one = "1".repeat(64);
        var files = "settings-of-ours\0" + one + "  /run/quorate/zz-quorate-a.env\0settings-of-ours\0" + one
                + "  /run/quorate/zz-quorate-b.yaml\0";
        assertThat(unitOf(NO_FLAGS, files).settingsFiles())
                .containsExactly(
                        new DropIn("/run/quorate/zz-quorate-a.env", one),
                        new DropIn("/run/quorate/zz-quorate-b.yaml", one));
        assertThat(unitOf(NO_FLAGS, "").settingsFiles()).isEmpty();
    }

    @Test
    void a_configuration_file_alone_counts_where_there_is_one() {
        for (var flags : new String[] {
            arguments("--config-file=/etc/etcd.yaml", "--name=flag"),
            arguments("--config-file", "/etc/etcd.yaml", "--name=flag"),
            arguments("-config-file=/etc/etcd.yaml"),
            "Environment as 2 'ETCD_CONFIG_FILE=/etc/etcd.yaml' 'ETCD_NAME=variable'",
        }) {
            var unit = unitOf(flags, "config-file\0/etc/etcd.yaml\0config\0name: file\ndata-dir: /var/lib/etcd\0");
            assertThat(unit.configFile())
                    .as(flags)
                    .hasValueSatisfying(file ->
                            assertThat(file.settings()).isEqualTo(Map.of("name", "file", "data-dir", "/var/lib/etcd")));
            assertThat(unit.setting("ETCD_NAME")).contains("file");
            assertThat(unit.setting("ETCD_DISCOVERY")).isEmpty();
        }
    }

    @Test
    void the_flags_file_beats_the_variables_and_each_is_read_by_its_own_name() {
        var unit = unitOf(
                arguments("--config-file=/etc/flag.yaml") + ";Environment as 1 'ETCD_CONFIG_FILE=/etc/variable.yaml'",
                "config-file\0/etc/variable.yaml\0config\0name: variable\0"
                        + "config-file\0/etc/flag.yaml\0config\0name: flag\0");
        assertThat(unit.setting("ETCD_NAME")).contains("flag");
    }

    @Test
    void a_settings_file_may_name_the_configuration_file() {
        var unit = unitOf(
                NO_FLAGS,
                "settings\0ETCD_CONFIG_FILE=/etc/etcd.yaml\0" + "config-file\0/etc/etcd.yaml\0config\0name: file\0");
        assertThat(unit.setting("ETCD_NAME")).contains("file");
    }

    @Test
    void a_configuration_file_that_is_not_there_is_known_and_has_no_settings() {
        var unit = unitOf(arguments("--config-file=/etc/etcd.yaml"), "");
        assertThat(unit.configFile()).contains(new HostView.ConfigFile("/etc/etcd.yaml", "", new TreeMap<>()));
        assertThat(unitOf(NO_FLAGS, "").configFile()).isEmpty();
    }

    @Test
    void a_masked_unit_names_no_configuration_file() {
        assertThat(unit("look-masked.out").configFile()).isEmpty();
    }

    private static String arguments(String... arguments) {
        return Fixtures.execStart(("/usr/bin/etcd " + String.join(" ", arguments)).split(" ", -1));
    }

    /// Returns the facts of a unit with these properties, separated by `;`. `besides` is the rest of the look's
    /// output.
    private static HostView.UnitFacts unitOf(String properties, String besides) {
        var reply = Fixtures.reply(("LoadState s 'loaded';Id s 'etcd.service';" + properties).split(";", -1));
        var facts = reading("properties\0" + reply + "\0" + besides, Optional.empty())
                .parseFacts(MIDDLE);
        return ((HostView.Unit) facts.owner()).facts();
    }

    @Test
    void what_is_no_answer_of_systemd_is_no_unit() {
        assertThat(UnitParser.of("")).isEmpty();
        assertThat(UnitParser.of("Failed to connect to bus")).isEmpty();
        assertThat(UnitParser.of("as 0")).isEmpty();
        assertThat(UnitParser.of(Fixtures.reply("LoadState s 'not-found'"))
                        .orElseThrow()
                        .isInstalled())
                .isFalse();
    }

    @Test
    void a_pod_of_kubelet_is_foreign_whatever_unit_is_installed() {
        var report = Fixtures.text("look-running.out")
                .replace("/system.slice/etcd2.service\n", "/kubepods.slice/pod1/cri-containerd-1.scope\n");
        assertThat(reading(report, Optional.empty()).parseFacts(MIDDLE).owner())
                .isEqualTo(new HostView.Foreign("kubelet (a static pod)", Optional.empty()));
    }

    @Test
    void a_container_without_a_unit_tells_its_folder_if_that_is_a_plain_path() {
        var report = Fixtures.text("look-running.out")
                .replace("/system.slice/etcd2.service\n", "/system.slice/docker-1.scope\n");
        assertThat(reading("folder\0/opt/etcd\0" + report, Optional.empty())
                        .parseFacts(MIDDLE)
                        .owner())
                .isEqualTo(new HostView.Foreign("docker", Optional.of("/opt/etcd")));
        assertThat(reading("folder\0/opt/$(etcd)\0" + report, Optional.empty())
                        .parseFacts(MIDDLE)
                        .owner())
                .isEqualTo(new HostView.Foreign("docker", Optional.of("")));
    }

    @Test
    void a_unit_that_is_called_after_kubernetes_is_not_foreign() {
        var report = Fixtures.text("look-running.out")
                .replace("/system.slice/etcd2.service\n", "/kube.slice/k3s-etcd.service\n");
        assertThat(reading(report, Optional.empty()).parseFacts(MIDDLE).owner()).isInstanceOf(HostView.Unit.class);
    }

    @Test
    void a_distribution_is_known_by_its_files_unless_a_unit_runs_etcd() {
        var running = "manager\0rke2\0" + Fixtures.text("look-running.out");
        var inPod = running.replace("/system.slice/etcd2.service\n", "/kubepods.slice/pod1\n");
        for (var report : List.of(inPod, "manager\0rke2\0unit\0\0")) {
            assertThat(reading(report, Optional.empty()).parseFacts(MIDDLE).owner())
                    .isEqualTo(new HostView.Foreign("rke2", Optional.empty()));
        }
        assertThat(reading(running, Optional.empty()).parseFacts(MIDDLE).owner())
                .isInstanceOf(HostView.Unit.class);
    }

    @Test
    void an_etcd_of_a_login_session_is_a_stray_beside_a_unit_that_runs_nothing() {
        var session = "/user.slice/user-0.slice/session-7.scope";
        var stray = withHolder("failed", session, "7", "2379");

        assertThat(stray.symptoms().strayPid()).contains(7L);
        assertThat(stray.owner()).isInstanceOf(HostView.Unit.class);
        assertThat(withHolder("failed", "/system.slice/ssh.service", "7", "2379")
                        .symptoms()
                        .strayPid())
                .contains(7L);
    }

    @Test
    void a_last_start_an_unused_unit_a_container_and_another_cluster_are_no_strays() {
        assertThat(List.of(
                        withHolder("failed", "/system.slice/etcd.service", "", "2379"),
                        withHolder("active", "/user.slice/user-0.slice/session-7.scope", "7", "2379"),
                        withHolder("inactive", "/user.slice/user-0.slice/session-7.scope", "7", "2379"),
                        withHolder("failed", "/system.slice/docker-1f.scope", "7", "2379"),
                        withHolder("failed", "/system.slice/other.service", "7", "4001")))
                .allMatch(facts -> facts.symptoms().strayPid().isEmpty());
    }

    private static HostView.Facts withHolder(String state, String group, String living, String port) {
        var unit = Fixtures.reply(
                "Id s 'etcd.service'",
                "LoadState s 'loaded'",
                "ActiveState s '" + state + "'",
                "Environment as 1 'ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379'");
        var report = String.join(
                "\0",
                "held-port",
                port,
                "holder",
                "7 etcd\n" + group + "\n",
                "unit",
                "etcd.service",
                "properties",
                unit,
                "living-holder",
                living);
        return reading(report + "\0", Optional.empty()).parseFacts(MIDDLE);
    }

    @Test
    void nobody_says_where_we_looked() {
        var report = ScriptOutput.parse("holder\0" + "7 nginx\n/system.slice/nginx.service\n\0unit\0\0");
        assertThat(new HostFactsParser(report, Optional.empty(), Optional.empty())
                        .parseFacts(MIDDLE)
                        .owner())
                .isEqualTo(new HostView.Nobody(
                        "ports 2379 and 2380 belong to nginx; none of etcd2.service, etcd-member.service and"
                                + " etcd.service is installed, nor another unit whose file starts etcd"));
    }

    @Test
    void a_kubelet_with_a_broken_manifest_is_not_said_to_be_missing() {
        var report = "manifest\0spec: [\0unit\0kubelet.service\0properties\0"
                + Fixtures.reply("Id s 'kubelet.service'", "LoadState s 'loaded'") + "\0";
        assertThat(reading(report, Optional.empty()).parseFacts(MIDDLE).owner().toString())
                .contains("kubelet.service is installed, but /etc/kubernetes/manifests/etcd.yaml");
    }

    @Test
    void a_directory_that_no_command_may_name_is_unknown() {
        var report = Fixtures.text("look-running.out")
                .replace("ETCD_DATA_DIR=/var/lib/etcd2", "ETCD_DATA_DIR=/var/lib/$(reboot)");
        assertThat(reading(report, Optional.empty()).parseFacts(MIDDLE).data()).isEmpty();
    }

    @Test
    void the_clocks_are_compared_at_the_middle_of_the_command() {
        var report = ScriptOutput.parse("clock\0" + "1000.000000000\0clock\0" + "1000.500000000\0");
        assertThat(new HostFactsParser(report, Optional.empty(), Optional.empty())
                        .parseFacts(Instant.ofEpochSecond(1000))
                        .skew())
                .isEqualTo(Duration.ofMillis(250));
    }

    /// Java cannot represent some of these dates, and takes forever to parse others.
    @Test
    void a_clock_that_shows_no_time_of_day_is_not_read() {
        for (var odd : List.of("99999999999999999", "1e999999999", "1e99999.0", "-1.0", "1000", "now", "")) {
            var report = ScriptOutput.parse("clock\0" + odd + "\0");
            assertThat(new HostFactsParser(report, Optional.empty(), Optional.empty())
                            .parseFacts(MIDDLE)
                            .skew())
                    .as(odd)
                    .isZero();
        }
    }

    @Test
    void a_file_name_counts_once_where_systemd_would_read_it_and_in_its_order() {
        var one = "1".repeat(64);
        var two = "2".repeat(64);
        assertThat(DropInParser.parse(one + "  /etc/systemd/system/etcd2.service.d/99-z.conf\n" + one
                        + "  /run/systemd/system/etcd2.service.d/10-a.conf\n" + two
                        + "  /usr/lib/systemd/system/etcd2.service.d/10-a.conf\n"))
                .containsExactly(
                        new DropIn("/run/systemd/system/etcd2.service.d/10-a.conf", one),
                        new DropIn("/etc/systemd/system/etcd2.service.d/99-z.conf", one));
    }

    private static HostView.Facts facts(String fixture, Optional<String> directory) {
        return reading(Fixtures.text(fixture), directory).parseFacts(MIDDLE);
    }

    private static HostView.UnitFacts unit(String fixture) {
        return ((HostView.Unit) facts(fixture, Optional.empty()).owner()).facts();
    }

    private static HostFactsParser reading(String out, Optional<String> directory) {
        return new HostFactsParser(ScriptOutput.parse(out), directory, Optional.empty());
    }

    private static MemberId member() {
        return MemberId.parse("6f9b8372faf6e161").orElseThrow();
    }

    private static ClusterId cluster() {
        return new ClusterId(Long.parseUnsignedLong("f317d51bc56a836a", 16));
    }
}
