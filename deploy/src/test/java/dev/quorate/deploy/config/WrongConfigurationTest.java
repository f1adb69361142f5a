package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever is wrong, one line says where it is and what to write.
final class WrongConfigurationTest {
    /// The manual's example with `was` replaced by `is`, and the whole complaint about it.
    record Case(String was, String is, String complaint) {
        @Override
        public String toString() {
            return complaint;
        }
    }

    @TempDir
    Path temporary;

    private ConfigurationFolder folder;

    @BeforeEach
    void a_folder() {
        folder = ConfigurationFolder.in(temporary);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_wrong_value_gets_one_line_that_says_what_to_write(Case wrong) {
        assertThat(ConfigurationFolder.WHOLE).contains(wrong.was());
        assertThat(folder.complaint(ConfigurationFolder.WHOLE.replace(wrong.was(), wrong.is()))
                        .lines())
                .containsOnlyOnce("quorate.yaml:" + wrong.complaint());
    }

    static Stream<Case> cases() {
        return Stream.of(
                        WrongValues.ofStore(),
                        WrongValues.ofClusters(),
                        WrongValues.ofPeople(),
                        WrongValues.ofPolicy(),
                        WrongValues.ofChats(),
                        WrongValues.ofWitnesses(),
                        WrongValues.ofYaml())
                .flatMap(cases -> cases);
    }

    @Test
    void no_mistake_hides_another() {
        var lines = folder.complaint("""
            store: sqlite:quorate.db
            clusters:
              a:
                endpoints: ["10.0.1.2", "10.0.1.3:2379"]
                ssh: {user: core, key: no, known-hosts: known_hosts}
                hosts: {"a b": {}, "c d": {}}
                rooms: [ops]
              b:
                endpoints: ["https://10.0.1.9:2379"]
                tls: {ca: no, cert: no, key: no}
                rooms: ["console:ops"]
            people:
              Alice: {unix: a b}
            policy:
              changing: {approvals: one, expires: soon, reason: yes}
            chats:
              console: {socket: ~bob/chat.sock, allow-as: maybe}
              slack: {mode: socket, bot-token-file: no, app-token-file: no}
              discord: {token-file: no, guilds: ["290926798626357999"]}
            """).lines();
        assertThat(lines.map(line -> line.split(": ", 3)[1].replaceFirst("^\\w+\\.", "")))
                .containsExactlyInAnyOrder(
                        "a.endpoints[0]",
                        "a.endpoints[1]",
                        "a.ssh.key",
                        "a.hosts.a b",
                        "a.hosts.c d",
                        "a.rooms[0]",
                        "b.tls.ca",
                        "b.tls.cert",
                        "b.tls.key",
                        "Alice",
                        "Alice.unix",
                        "changing.approvals",
                        "changing.expires",
                        "changing.reason",
                        "console.socket",
                        "console.allow-as",
                        "slack.bot-token-file",
                        "slack.app-token-file",
                        "discord.token-file");
    }

    @Test
    void every_mandatory_key_is_missed_by_name() {
        assertThat(folder.complaint("clusters: {}\n"))
                .contains("quorate.yaml:1: the key store is missing; write store: sqlite:/var/lib/quorate/quorate.db");
        assertThat(folder.complaint("store: sqlite:x\n"))
                .contains("quorate.yaml:1: the key people is missing; write people: {alice: {unix: alice, groups:"
                        + " [etcd-oncall]}}");
    }

    @Test
    void an_empty_file_is_said_to_be_empty() {
        var line = "quorate.yaml: is empty; run `quorate init`, or write at least store, clusters, people and chats";
        assertThat(folder.complaint("")).isEqualTo(line);
        assertThat(folder.complaint("# nothing yet\n")).isEqualTo(line);
    }

    @Test
    void a_list_or_a_word_is_no_configuration() {
        var keys = "keys: store, store-password-file, store-key-file, store-folder, store-lease, defaults, clusters,"
                + " people, policy, chats, witness, http, alertmanager, heartbeat";
        assertThat(folder.complaint("- store\n")).isEqualTo("quorate.yaml:1: expected a section; write " + keys);
        assertThat(folder.complaint("quorate\n")).isEqualTo("quorate.yaml:1: expected a section; write " + keys);
    }

    @Test
    void a_file_that_is_not_there_or_no_file_is_named() {
        assertThat(folder.said(() -> ConfigurationFile.read(temporary.resolve("other.yaml"))))
                .isEqualTo("other.yaml: there is no such file; name one with --config FILE, or run `quorate init`");
        assertThat(folder.said(() -> ConfigurationFile.read(temporary)))
                .isEqualTo("FOLDER: is not a file; name one with --config FILE");
    }

    @Test
    void a_file_that_everybody_can_write_is_refused() throws IOException {
        folder.put("quorate.yaml", ConfigurationFolder.WHOLE, "rw-rw-rw-");
        assertThat(folder.said(() -> ConfigurationFile.read(folder.file())))
                .isEqualTo("quorate.yaml: anybody can edit this file, and so make themselves an approver; run chmod o-w"
                        + " quorate.yaml");
    }

    @Test
    void a_folder_that_everybody_can_write_is_refused_also_further_up() throws IOException {
        var below = ConfigurationFolder.in(Files.createDirectories(temporary.resolve("etc/quorate")));
        below.write(ConfigurationFolder.WHOLE);
        assertThat(folder.said(() -> ConfigurationFile.read(below.file()))).isEqualTo("no complaint");
        for (var open : new String[] {"etc/quorate", "etc"}) {
            Files.setAttribute(temporary.resolve(open), "unix:mode", 0777);
            assertThat(folder.said(() -> ConfigurationFile.read(below.file())))
                    .isEqualTo("etc/quorate/quorate.yaml: anybody can write to the folder " + open
                            + ", and so replace this file and become an approver; run chmod o-w "
                            + open);
            Files.setAttribute(temporary.resolve(open), "unix:mode", 0755);
        }
    }

    /// In a sticky folder such as `/tmp`, users can rename only their own files.
    @Test
    void a_sticky_folder_is_no_way_to_another_file() throws IOException {
        folder.write(ConfigurationFolder.WHOLE);
        Files.setAttribute(temporary, "unix:mode", 01777);
        assertThat(folder.said(() -> ConfigurationFile.read(folder.file()))).isEqualTo("no complaint");
    }

    @Test
    void a_link_in_a_folder_that_everybody_can_write_is_refused() throws IOException {
        folder.write(ConfigurationFolder.WHOLE);
        var open = Files.createDirectory(temporary.resolve("open"));
        var link = Files.createSymbolicLink(open.resolve("link.yaml"), Path.of("../quorate.yaml"));
        var linkToLink = Files.createSymbolicLink(temporary.resolve("link.yaml"), link);
        assertThat(folder.said(() -> ConfigurationFile.read(linkToLink))).doesNotContain("everybody");
        Files.setAttribute(open, "unix:mode", 0777);
        assertThat(folder.said(() -> ConfigurationFile.read(linkToLink)))
                .startsWith("link.yaml: anybody can write to the folder open,");
    }

    @Test
    void a_secret_that_others_can_read_is_refused_with_the_command_that_repairs_it() {
        folder.put("id_ed25519", "secret", "rw-r-----");
        assertThat(folder.complaint(ConfigurationFolder.WHOLE))
                .isEqualTo("quorate.yaml:7: clusters.prod-eu.ssh.key: group or others can read id_ed25519; run chmod"
                        + " 600 id_ed25519");
        ConfigurationFolder.in(temporary).put("discord-token", "secret", "rw----r--");
        assertThat(folder.complaint(ConfigurationFolder.WHOLE))
                .isEqualTo("quorate.yaml:19: chats.discord.token-file: group or others can read discord-token; run"
                        + " chmod 600 discord-token");
    }

    /// As root, the test gives the file to another user. Without root it cannot, so the file is unreadable instead.
    @Test
    void a_secret_stays_with_its_owner_when_somebody_else_tries_the_configuration() throws IOException {
        var secret = folder.put("id_ed25519", "secret", "---------");
        if (Files.isReadable(secret)) {
            Files.setAttribute(secret, "unix:uid", 65_534);
        }
        assertThat(folder.complaint(ConfigurationFolder.WHOLE))
                .startsWith("quorate.yaml:7: clusters.prod-eu.ssh.key: id_ed25519 ")
                .endsWith("; run this as the bot's user, or change the file's owner if the bot runs as "
                        + System.getProperty("user.name"));
    }

    @Test
    void an_empty_secret_is_refused() {
        folder.put("etcd-password", "", "rw-------");
        assertThat(folder.complaint(ConfigurationFolder.WHOLE))
                .isEqualTo("quorate.yaml:6: clusters.prod-eu.auth.password-file: etcd-password is empty; put the key"
                        + " or secret into it");
    }

    @Test
    void a_missing_file_is_named_by_the_key_that_wants_it() throws IOException {
        for (var name : new String[] {"ca.pem", "bot.pem", "bot.key", "known_hosts", "slack-bot", "slack-app"}) {
            ConfigurationFolder.in(temporary);
            Files.delete(temporary.resolve(name));
            assertThat(folder.complaint(ConfigurationFolder.WHOLE))
                    .startsWith("quorate.yaml:")
                    .endsWith(": there is no file " + name + "; create it or name another");
        }
    }

    @Test
    void text_that_is_not_utf_8_is_refused() throws IOException {
        Files.write(folder.write(""), new byte[] {'s', ':', ' ', (byte) 0xff, '\n'});
        assertThat(folder.said(() -> ConfigurationFile.read(folder.file())))
                .isEqualTo("quorate.yaml: is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void bombs_are_refused_before_they_unfold() {

        assertThat(folder.complaint("a: " + "x".repeat(256 * 1024)))
                .isEqualTo("quorate.yaml: is larger than 256 KiB; name the configuration of Quorate");
        assertThat(folder.complaint("[".repeat(200_000)))
                .isEqualTo("quorate.yaml:1: more than 20 levels deep; check the indentation and the brackets");
        assertThat(folder.complaint("a: &a [x, x]\nb: &b [*a, *a]\nc: [*b, *b]\n"))
                .isEqualTo("quorate.yaml:1: anchors (&) and aliases (*) are not supported; write the value out, in"
                        + " quotes if it begins with & or *");
    }
}
