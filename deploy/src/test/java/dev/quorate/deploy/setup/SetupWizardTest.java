package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.runbooks.night.Nights;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
final class SetupWizardTest {
    @TempDir
    private Path folder;

    @Test
    void the_logins_of_an_inventory_beat_those_of_the_ssh_config_host_by_host() throws Exception {
        var file = Files.writeString(folder.resolve("hosts"), """
            [etcd]
            n1 ansible_host=10.0.1.1
            n2 ansible_host=public2 ip=10.0.1.2 ansible_user=admin
            [etcd:vars]
            ansible_user=ubuntu
            ansible_ssh_private_key_file=~/keys/it's mine
            """);
        var ssh = new OpenSsh(withSshConfig("User core\nHost public2\n  Port 2202\n"));
        var inventory = new InventoryImporter(AnsibleInventory.read(file, 20), silent());
        var logins = new ArrayList<OpenSsh.Login>();
        for (var member : List.of("10.0.1.1", "10.0.1.2", "10.0.1.3")) {
            logins.add(inventory.findLogin(ssh, new Address(member), Optional.empty()));
        }

        assertThat(logins.stream().map(login -> login.user() + "@" + login.name() + ":" + login.port()))
                .containsExactly("ubuntu@10.0.1.1:22", "admin@public2:2202", "core@10.0.1.3:22");
        var routes = new SshRouteFinder(ssh, inventory, Optional.empty(), silent());
        assertThat(SshRouteFinderTest.grantFor(routes.findRoute(new Address("10.0.1.2"))))
                .endsWith("on_host member '' '-oIdentityFile=\"~/keys/it'\\''s mine\"' ssh://admin@public2:2202\n");
    }

    @Test
    void the_login_is_found_under_the_name_that_the_person_gave_the_host() throws IOException, InterruptedException {
        var included = Files.writeString(
                folder.resolve("etcd"), "Host e1 e*x\n  HostName=10.0.1.1\n  User core\n  Port 2222\n");
        var ssh = new OpenSsh(withSshConfig("Include " + included + "\nHost 10.0.1.*\n  User admin\n"));
        var first = new Address("10.0.1.1");
        var second = new Address("10.0.1.2");
        assertThat(ssh.resolveLogin(first, Optional.empty(), first, List.of()))
                .isEqualTo(new OpenSsh.Login(first, "e1", "core", 2222, List.of()));
        assertThat(ssh.resolveLogin(second, Optional.empty(), second, List.of()))
                .isEqualTo(new OpenSsh.Login(second, "10.0.1.2", "admin", 22, List.of()));
    }

    @Test
    void fingerprints_that_fit_no_host_leave_no_file() throws IOException, SetupException {
        var config = folder.resolve("quorate.yaml");
        var choices = new SetupWizard.Choices(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("SHA256:typo"),
                false,
                Optional.empty());
        var setup = new SetupWizard(config, false, choices, withSshConfig("Port 1\n"), silent());
        assertThatThrownBy(() -> setup.write(found(Optional.empty()), setup.newRouteFinder(AnsibleInventory.NONE)))
                .hasMessageContaining("I wrote nothing");
        assertThat(config).doesNotExist();
    }

    private Map<String, String> withSshConfig(String text) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve(".ssh")).resolve("config"), text);
        return Map.of("HOME", folder.toString());
    }

    private ClusterDiscovery.FoundCluster found(Optional<EtcdAccess.Login> login) {
        return found(login, new Version(3, 6, 17));
    }

    private ClusterDiscovery.FoundCluster found(Optional<EtcdAccess.Login> login, Version version) {
        return new ClusterDiscovery.FoundCluster(
                List.of(new Url("http", "127.0.0.1", 2379)),
                new ClusterId(0x1234),
                version,
                new EtcdAccess(
                        Optional.empty(), login, folder, new SharedEventLoops(), Optional.empty(), Optional::empty));
    }

    @Test
    void what_is_written_can_be_read_has_a_comment_at_every_key_and_overwrites_nothing() throws Exception {
        var other = Files.writeString(folder.resolve("etcd-password"), "of somebody else");
        var config = folder.resolve("quorate.yaml");
        var setup = setup(config);
        setup.write(
                found(Optional.of(new EtcdAccess.Login("ro: \"ot", () -> "secret"))),
                setup.newRouteFinder(AnsibleInventory.NONE));
        assertThat(ConfigurationFile.read(config).clusters()).hasSize(1);
        assertThat(ConfigurationFile.read(config).watch().onCall()).hasSize(1);
        assertThat(Files.readString(config).replaceAll("(?m)^ *#.*\n.*\n", "")).isEmpty();
        assertThat(other).hasContent("of somebody else");
        assertThat(folder.resolve("2-etcd-password")).hasContent("secret");
        assertThat(ConfigurationFile.read(config).page()).isPresent();
        assertThat(ConfigurationFile.read(config).clusters().getFirst().snapshots())
                .isPresent();
        assertThatThrownBy(() -> setup(config).write(ClusterDiscoveryTest.none(), new WallClock()))
                .hasMessageContaining("already exists");
    }

    @Test
    void the_change_log_is_on_and_reaches_from_monday_back_to_before_friday() throws Exception {
        var config = folder.resolve("quorate.yaml");
        var setup = setup(config);
        setup.write(found(Optional.empty()), setup.newRouteFinder(AnsibleInventory.NONE));

        var snapshots = ConfigurationFile.read(config).clusters().getFirst().snapshots();
        assertThat(snapshots.orElseThrow().schedule().changeLog()).contains(ChangeLogSettings.DEFAULT);
        var schedule = snapshots.orElseThrow().schedule();
        assertThat(schedule.keep().maxAge(schedule.every()).toDays()).isEqualTo(6);
        assertThat(schedule).as("the schedule of the simulated nights").isEqualTo(Nights.SHIPPED_SNAPSHOTS);
    }

    /// The lab writes the keys that say which cluster it is, and every other key must come from the script.
    @ParameterizedTest
    @ValueSource(strings = {"3.6.17", "2.3.8"})
    void the_stories_run_with_the_settings_that_init_writes(String release) throws Exception {
        var config = folder.resolve("quorate.yaml");
        var setup = setup(config);
        setup.write(
                found(Optional.empty(), Version.parse(release).orElseThrow()),
                setup.newRouteFinder(AnsibleInventory.NONE));
        var written = Files.readAllLines(config).stream()
                .filter(line -> line.matches("    \\w.*") && !line.matches(" *(endpoints|cluster-id|rooms):.*"))
                .map(String::strip);
        var ofTheLab = Files.createFile(folder.resolve("lab.yaml"));
        Files.writeString(folder.resolve("up"), "etcd " + release + "\n");

        var shipped = runAsShipped(ofTheLab, "sed -n 's/^  //p' lab.yaml");

        assertThat(shipped).containsExactlyElementsOf(written.toList());
    }

    @Test
    void the_stories_find_no_program_of_etcd_but_all_others() throws Exception {
        var programs = Files.createDirectory(folder.resolve("bin"));
        for (var name : List.of("etcd", "etcdctl", "etcdutl", "other")) {
            Files.setPosixFilePermissions(
                    Files.createFile(programs.resolve(name)), PosixFilePermissions.fromString("rwx------"));
        }
        var config = Files.createFile(folder.resolve("lab.yaml"));

        assertThat(runAsShipped(config, "for p in etcd etcdctl etcdutl other; do command -v $p; done"))
                .singleElement()
                .asString()
                .endsWith("/other");
    }

    private List<String> runAsShipped(Path config, String command) throws IOException, InterruptedException {
        var script = Path.of("testbed/as-shipped").toAbsolutePath();
        var printed = folder.resolve("printed");
        var builder = new ProcessBuilder(script.toString(), config.toString(), "sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile());
        builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        assertThat(builder.start().waitFor(Await.DEADLINE)).isTrue();
        return Files.readAllLines(printed);
    }

    @Test
    void etcd_2_gets_neither_snapshots_nor_a_change_log() throws Exception {
        var config = folder.resolve("quorate.yaml");
        var setup = setup(config);
        var found = found(Optional.empty(), new Version(2, 3, 8));
        var result = setup.write(found, setup.newRouteFinder(AnsibleInventory.NONE));

        assertThat(ConfigurationFile.read(config).clusters().getFirst().snapshots())
                .isEmpty();
        assertThat(result.snapshotFolder()).isEmpty();
    }

    @Test
    void the_login_is_added_to_the_file_that_init_wrote_and_an_invalid_one_is_not() throws Exception {
        var config = ConfigurationFolder.in(folder).file();
        var setup = setup(config);
        setup.write(found(Optional.empty()), setup.newRouteFinder(AnsibleInventory.NONE));
        var before = Files.readString(config);
        var yaml = """
                # The login.
                ssh:
                  user: core
                  key: KEY
                  known-hosts: known_hosts
                hosts: {}
            """;
        assertThatThrownBy(() -> addSsh(config, yaml)).hasMessageContaining("there is no file");
        assertThat(config).hasContent(before);
        var valid = yaml.replace("KEY", "id_ed25519");
        assertThat(addSsh(config, valid)).isEmpty();
        assertThat(Files.readString(config).replace(valid, "")).isEqualTo(before);
        assertThat(ConfigurationFile.read(config).clusters().getFirst().ssh()).isPresent();
    }

    private Optional<String> addSsh(Path config, String yaml) {
        var access = new SetupWizard.HostAccess("core", folder, folder, false, yaml);
        return new ConfigurationEditor(config).add(List.of(access.toAddition("main")));
    }

    private static SetupWizard setup(Path config) throws SetupException {
        return new SetupWizard(
                config,
                false,
                new SetupWizard.Choices(
                        Optional.empty(),
                        Optional.of("Alice, bob@corp.example"),
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        Optional.empty()),
                Map.of(),
                silent());
    }

    static SetupDialog silent() {
        return new SetupDialog(new PrintStream(OutputStream.nullOutputStream()), Optional.empty(), _ -> () -> {});
    }
}
