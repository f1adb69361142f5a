package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostLookups.SettingLine;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.detect.facts.HostSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// An edit by hand names the file that counts, in the syntax that this etcd reads.
final class HostSettingsTest {
    private static final String VENDOR_UNIT = "/lib/systemd/system/etcd.service";
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/50-own.conf";
    private static final String RELOAD = ". After the edit, run `systemctl daemon-reload`";

    private final TreeMap<String, String> environment = new TreeMap<>();
    private final List<SettingLine> lines = new ArrayList<>();
    private String unitName = "etcd.service";
    private List<String> arguments = List.of("/usr/bin/etcd");
    private List<String> environmentFiles = List.of();
    private Optional<HostView.ConfigFile> config = Optional.empty();
    private Optional<Container> container = Optional.empty();

    @Test
    void a_configuration_file_gets_a_key_and_no_reload_whatever_variables_there_are() {
        config = Optional.of(new HostView.ConfigFile("/etc/etcd.yml", "", new TreeMap<>(Map.of("name", "a"))));
        defineVariable("ETCD_NAME", DROP_IN, 2);
        lines.add(new SettingLine("name", "/etc/etcd.yml", 7));

        assertThat(set("name")).isEqualTo("set `name: \"5\"` in /etc/etcd.yml (line 7)");
        assertThat(set("max-wals")).isEqualTo("add the line `max-wals: 5` to /etc/etcd.yml");
        assertThat(set("peer-key-file"))
                .isEqualTo("add `key-file: \"5\"`, indented, below `peer-transport-security:` in /etc/etcd.yml");
    }

    @Test
    void a_variable_is_set_where_it_wins_and_removed_everywhere() {
        environmentFiles = List.of("/etc/etcd.env");
        defineVariable("ETCD_PROXY", DROP_IN, 2);
        defineVariable("ETCD_PROXY", "/etc/etcd.env", 4);

        assertThat(set("proxy")).isEqualTo("set `ETCD_PROXY=5` in /etc/etcd.env (line 4)");
        assertThat(settings(false).locate("proxy").remove().toClause())
                .isEqualTo("remove ETCD_PROXY from " + DROP_IN + " (line 2) and /etc/etcd.env (line 4)" + RELOAD);
    }

    @Test
    void a_flag_never_gets_a_variable_beside_it() {
        environmentFiles = List.of("/etc/etcd.env");
        arguments = List.of("/usr/bin/etcd", "--name", "a");
        lines.addAll(List.of(new SettingLine("--name", VENDOR_UNIT, 9), new SettingLine("--name", DROP_IN, 3)));

        assertThat(set("name")).isEqualTo("set `--name=5` in " + DROP_IN + " (line 3)" + RELOAD);
    }

    @Test
    void a_file_of_the_package_is_overridden_and_not_edited() {
        defineVariable("ETCD_NAME", VENDOR_UNIT, 8);
        assertThat(set("name"))
                .startsWith(
                        "add the lines `[Service]` and `Environment=ETCD_NAME=5` with `systemctl edit etcd.service`");

        defineVariable("ETCD_DEBUG", DROP_IN, 2);
        assertThat(set("name")).isEqualTo("add `Environment=ETCD_NAME=5` below `[Service]` in " + DROP_IN + RELOAD);

        environmentFiles = List.of("/etc/default/etcd");
        assertThat(set("name")).isEqualTo("add the line `ETCD_NAME=5` to /etc/default/etcd");
    }

    @Test
    void a_drop_in_below_run_does_not_override_the_new_line() {
        var temporary = "/run/systemd/system/etcd.service.d/90-late.conf";
        defineVariable("ETCD_DEBUG", DROP_IN, 2);
        defineVariable("ETCD_NAME", temporary, 3);

        assertThat(set("name"))
                .startsWith("remove ETCD_NAME from " + temporary + " (line 3), and add")
                .endsWith(DROP_IN + RELOAD);
    }

    @Test
    void a_container_does_not_get_the_variables_of_its_unit() {
        environmentFiles = List.of("/etc/unit.env");
        lines.add(new SettingLine("ExecStart=", DROP_IN, 3));
        runContainer("/usr/bin/docker", "run", "etcd:v3.5.1");
        assertThat(set("name")).isEqualTo("add `-e ETCD_NAME=5` after the word `run` in " + DROP_IN + RELOAD);

        lines.add(new SettingLine("Image=", "/etc/containers/systemd/etcd.container", 2));
        assertThat(set("name"))
                .isEqualTo("add `Environment=ETCD_NAME=5` below `[Container]` in /etc/containers/systemd/etcd.container"
                        + RELOAD);

        runContainer("/usr/bin/docker", "run", "--env-file", "/etc/etcd.env", "etcd:v3.5.1");
        assertThat(set("name")).isEqualTo("add the line `ETCD_NAME=5` to /etc/etcd.env");
    }

    @Test
    void the_manifest_is_edited_where_the_stop_has_put_it() {
        unitName = Container.KUBELET;
        arguments = List.of("etcd", "--name=a");
        container = Optional.of(new Container(
                "kubelet", "etcd", arguments, new TreeMap<>(), new TreeMap<>(), List.of(), "", List.of()));
        lines.add(new SettingLine("--name", Container.MANIFEST, 20));

        assertThat(set("max-wals")).isEqualTo("add `- --max-wals=5` to etcd's flags in " + Container.MANIFEST);
        assertThat(settings(true).setNamed("name", "5").toClause())
                .isEqualTo("set `--name=5` in /etc/kubernetes/etcd.yaml (line 20)");
    }

    @Test
    void a_file_that_is_not_known_is_searched_for_and_not_guessed() {
        environmentFiles = List.of("/etc/etcd.env");
        environment.put("ETCD_NAME", "a");

        assertThat(set("name")).contains("`grep -ns -e ETCD_NAME " + VENDOR_UNIT + " /etc/etcd.env`");
    }

    @Test
    void the_setting_that_an_error_names_is_found() {
        defineVariable("ETCD_SNAPSHOT_COUNT", "/etc/etcd.env", 4);

        assertThat(settings(false)
                        .correctNamedIn("invalid value \"a-name\" for ETCD_SNAPSHOT_COUNT: parse error")
                        .toClause())
                .isEqualTo("correct ETCD_SNAPSHOT_COUNT in /etc/etcd.env (line 4)");
    }

    private void defineVariable(String name, String file, int line) {
        environment.put(name, "a");
        lines.add(new SettingLine(name, file, line));
    }

    private void runContainer(String... words) {
        arguments = List.of(words);
        var run = ContainerRun.of(arguments).orElseThrow();
        container = Optional.of(new Container(
                run.engine(), run.image(), run.command(), new TreeMap<>(), run.mounts(), List.of(), "", List.of()));
    }

    private String set(String flag) {
        return settings(false).setNamed(flag, "5").toClause();
    }

    private HostSettings settings(boolean willBeStopped) {
        var unit = new HostView.UnitFacts(
                unitName,
                VENDOR_UNIT,
                "etcd",
                "loaded",
                "active",
                "running",
                "always",
                0,
                false,
                List.of(),
                List.of(),
                environment,
                environmentFiles,
                arguments,
                7,
                "enabled",
                config,
                List.of(),
                container);
        var facts = new HostView.Facts(
                "machine",
                "boot",
                "node2",
                Duration.ZERO,
                new HostView.Unit(unit),
                Optional.empty(),
                0,
                0,
                Optional.empty(),
                List.of(),
                Symptoms.NONE,
                Map.of(),
                DependentUnits.NONE);
        var address = new Address("10.0.1.2");
        var view = new HostView.Reached(address, new Evidence(Instant.EPOCH, "ssh", Duration.ZERO), facts);
        return new HostSettings(address, Optional.of(view), Optional.empty(), lines, willBeStopped);
    }
}
