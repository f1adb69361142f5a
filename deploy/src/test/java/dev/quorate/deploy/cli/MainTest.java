package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.store.SqliteAuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MainTest {
    @TempDir
    Path temporary;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private ConfigurationFolder folder;
    private String config;

    @BeforeEach
    void a_folder() {
        folder = ConfigurationFolder.in(temporary);
        config = folder.write(ConfigurationFolder.CONSOLE_ONLY).toString();
    }

    private int quorate(String... arguments) {
        out.reset();
        err.reset();
        return new Cli(printing(out), printing(err)).run(arguments);
    }

    private static PrintStream printing(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8).replace(temporary.toString(), "FOLDER");
    }

    @Test
    void version_names_the_build_and_the_java() {
        assertThat(quorate("version")).isZero();
        assertThat(out()).matches("quorate \\S+, build \\S+, Java 25\\S*\n");
    }

    @Test
    void help_goes_where_it_can_be_piped_from() {
        assertThat(quorate("help")).isZero();
        assertThat(out()).startsWith("Usage: quorate");
        assertThat(err()).isEmpty();
    }

    @Test
    void wrong_usage_is_exit_code_2() {
        assertThat(quorate("server")).isEqualTo(2);
        assertThat(err())
                .isEqualTo(
                        "quorate: Unknown command `server`. Did you mean `serve`?\nUsage and examples: quorate help\n");
        assertThat(out()).isEmpty();
    }

    @Test
    void a_wrong_configuration_is_exit_code_2_for_every_command_that_reads_it() {
        folder.write("store: []\n");
        for (var command : new String[] {"serve", "check"}) {
            assertThat(quorate(command, "--config", config)).isEqualTo(2);
            assertThat(err())
                    .startsWith("FOLDER/quorate.yaml:1: store: expected a single value; write"
                            + " sqlite:/var/lib/quorate/quorate.db\n");
        }
        assertThat(quorate("record", "list", "--config", config)).isEqualTo(2);
        assertThat(err())
                .isEqualTo("FOLDER/quorate.yaml:1: store: expected a single value; write"
                        + " sqlite:/var/lib/quorate/quorate.db\n");
        assertThat(quorate("chat", "--config", config, "-c", "health")).isEqualTo(2);
        assertThat(err())
                .isEqualTo("FOLDER/quorate.yaml:1: the key chats is missing; write chats: {console: {socket:"
                        + " /run/quorate/chat.sock}}\n");
    }

    @Test
    void serve_says_that_there_is_no_postgresql_and_opens_nothing_else() {
        config = folder.write(ConfigurationFolder.CONSOLE_ONLY.replace("store: sqlite:quorate.db", """
            store: postgresql://quorate@127.0.0.1:1/quorate
            store-password-file: etcd-password
            store-key-file: store-key\
            """))
                .toString();
        assertThat(quorate("serve", "--config", config)).isEqualTo(1);
        assertThat(err())
                .isEqualTo("quorate: the store postgresql://quorate@127.0.0.1:1/quorate cannot be reached: the server"
                        + " does not accept connections, or is stopping or starting\n");
        assertThat(quorate("record", "list", "--config", config)).isEqualTo(1);
    }

    @Test
    void serve_beside_a_running_bot_says_so_and_leaves_it_alone() {
        try (var _ = SqliteAuditRecord.open(temporary.resolve("quorate.db"))) {
            assertThat(quorate("serve", "--config", config)).isEqualTo(1);
            assertThat(err())
                    .startsWith("quorate: the store FOLDER/quorate.db is in use by another Quorate")
                    .hasLineCount(1);
        }
    }

    @Test
    void a_check_that_finds_a_dead_endpoint_exits_1_and_says_what_to_do() {
        assertThat(quorate("check", "--config", config)).isEqualTo(1);
        assertThat(out().lines())
                .anyMatch(line -> line.startsWith("fail  endpoint http://127.0.0.1:1 of lab: ")
                        && line.endsWith("  - run `quorate diagnose` to find the cause"));
        assertThat(out()).matches("((ok  |warn|fail)  .*\n)+next: .*quorate diagnose.*\n");
    }

    @Test
    void a_check_as_json_is_one_object_a_line() {
        assertThat(quorate("check", "--json", "--config", config)).isEqualTo(1);
        assertThat(out().lines()).allMatch(line -> line.matches("\\{\"at\":\"[^\"]+Z\",\"kind\":\"finding\",.*}"));
    }

    @Test
    void files_alone_are_checked_without_a_configuration() {
        var right = folder.put("30-join.conf", "[Service]\nEnvironment=ETCD_NAME=node4\n", "rw-r--r--");
        assertThat(quorate("check", right.toString())).isZero();
        assertThat(out()).isEqualTo("ok    " + right + ": drop-in\n");
        var wrong = folder.put("31-join.conf", "[Service]\nEnviroment=ETCD_NAME=node4\n", "rw-r--r--");
        assertThat(quorate("check", "--json", wrong.toString())).isEqualTo(1);
        assertThat(out().lines()).allMatch(line -> line.matches("\\{\"at\":\"[^\"]+Z\",\"kind\":\"finding\",.*}"));
    }

    @Test
    void a_file_that_fails_is_not_also_called_ok() {
        var wrong = folder.put("q.env", "ETCD_NAME=n1\nETCD_QUOTA_BACKEND_BYTES=8GB\n", "rw-r--r--");
        var right = folder.put("30-join.conf", "[Service]\nEnvironment=ETCD_NAME=node4\n", "rw-r--r--");
        assertThat(quorate("check", wrong.toString(), right.toString())).isEqualTo(1);
        assertThat(out()).contains("fail  " + wrong, "ok    " + right).doesNotContain("ok    " + wrong);
    }

    @Test
    void a_configuration_among_the_files_leads_to_its_option() {
        assertThat(quorate("check", config)).isEqualTo(1);
        assertThat(out()).contains("quorate check --config " + config);
    }

    @Test
    void a_new_host_needs_an_address_and_one_cluster_with_a_login() {
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replace(
                "people:", "  api: {endpoints: [\"http://127.0.0.1:2\"], rooms: [\"console:ops\"]}\npeople:"));

        assertThat(quorate("init", "--add-host", "new.invalid:2379", "--config", config))
                .isEqualTo(2);
        assertThat(err()).contains("without a user or a port");
        assertThat(quorate("init", "--add-host", "new.invalid", "--config", config))
                .isEqualTo(2);
        assertThat(err()).contains("Choose the cluster with --name", "lab and api");
        assertThat(quorate("init", "--add-host", "[::1]", "--name", "api", "--config", config))
                .isEqualTo(2);
        assertThat(err()).contains("quorate init --add-ssh --name api", "http://[::1]:2");
    }

    @Test
    void the_syntax_check_says_that_it_passed_and_warns_of_peer_ports_and_too_few_people() {
        folder.write(ConfigurationFolder.CONSOLE_ONLY
                .replace(":1\"", ":2380\"")
                .replace("  bob: {unix: bob, groups: [etcd-oncall]}\n", ""));
        assertThat(quorate("check", "--syntax", "--config", config)).isZero();
        assertThat(out())
                .startsWith("ok    " + config + ": valid")
                .contains("warn  policy: only alice", "warn  cluster lab: 2380");
    }

    @Test
    void one_person_gets_one_warning_with_the_command_for_the_second() {
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replaceFirst("  bob: .*\n", ""));
        assertThat(quorate("check", "--syntax", "--config", config)).isZero();
        assertThat(out()).containsOnlyOnce("warn").contains("quorate init --add-person");
    }

    @Test
    void files_beside_a_configuration_are_checked_too() {
        var file = folder.put("30-join.conf", "[Service]\nEnvironment=ETCD_NAME=node4\n", "rw-r--r--");
        assertThat(quorate("check", "--config", config, file.toString())).isEqualTo(1);
        assertThat(out())
                .contains("fail  endpoint http://127.0.0.1:1 of lab: ")
                .contains("ok    " + file + ": drop-in\n")
                .contains(": not compared with lab, whose member list could not be read  - run `quorate diagnose`");
    }

    @Test
    void nothing_is_rendered_for_a_cluster_that_does_not_answer() {
        assertThat(quorate("render", "--config", config, "lab", "node4", "10.0.1.4"))
                .isEqualTo(1);
        assertThat(out()).isEmpty();
        assertThat(err())
                .startsWith("quorate: I rendered nothing for node4 at 10.0.1.4. No endpoint can read from a quorum")
                .hasLineCount(1);
        assertThat(quorate("render", "--json", "--config", config, "lab", "node4", "10.0.1.4"))
                .isEqualTo(1);
        assertThat(out()).matches("\\{\"at\":\"[^\"]+Z\",\"kind\":\"refusal\",\"text\":\"I rendered nothing .*}\n");
    }

    @Test
    void a_cluster_that_the_configuration_does_not_have_is_wrong_usage() {
        assertThat(quorate("render", "--config", config, "prod", "node4", "10.0.1.4"))
                .isEqualTo(2);
        assertThat(err()).isEqualTo("FOLDER/quorate.yaml: clusters: has no prod; write one of lab\n");
    }

    @Test
    void the_record_is_read_while_a_bot_writes_it() {
        try (var _ = SqliteAuditRecord.open(temporary.resolve("quorate.db"))) {
            assertThat(quorate("record", "list", "--config", config)).isZero();
            assertThat(out()).isEqualTo("no runs on record yet\n");
            assertThat(quorate("record", "show", "7f3a91c2", "--config", config))
                    .isEqualTo(1);
            assertThat(err()).isEqualTo("quorate: no run is called 7f3a91c2; `quorate record list` shows them all\n");
        }
    }

    @Test
    void a_record_that_does_not_exist_is_one_line_and_exit_code_1() {
        assertThat(quorate("record", "list", "--config", config)).isEqualTo(1);
        assertThat(err()).isEqualTo("quorate: there is no store FOLDER/quorate.db\n");
    }

    @Test
    void a_chat_without_a_bot_says_so() {
        assertThat(quorate("chat", "--config", config, "-c", "health")).isEqualTo(2);
        assertThat(err()).startsWith("quorate: ").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"recrod list, record", "chekc --help, check", "record lsit, list"})
    void a_typo_gets_what_was_meant(String typed, String meant) {
        assertThat(quorate(typed.split(" ", -1))).isEqualTo(2);
        assertThat(err()).containsPattern("Did you mean .*" + meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rehearse", "init", "health", "serve", "check", "render", "chat", "record", "record export"})
    void help_has_examples_at_every_level(String command) {
        assertThat(quorate((command + " --help").split(" ", -1))).isZero();
        assertThat(out()).contains("Examples:\n  quorate " + command);
    }

    @Test
    void a_configuration_is_read_as_people_save_it() {
        folder.write("\ufeff"
                + ConfigurationFolder.CONSOLE_ONLY
                        .replace("\n", "\r\n")
                        .replace("rooms:", "Rooms:")
                        .replace("chat.sock", "'chat.sock', allow-as: No"));
        assertThat(quorate("check", "--syntax", "--config", config))
                .as(this::err)
                .isZero();
    }

    @Test
    void all_mistakes_of_a_configuration_are_told_at_once() {
        folder.write(ConfigurationFolder.CONSOLE_ONLY
                .replace("sqlite:", "")
                .replace("http://", "")
                .replace("unix: bob", "unx: bob"));
        assertThat(quorate("check", "--config", config)).isEqualTo(2);
        assertThat(err())
                .hasLineCount(3)
                .containsSubsequence(":1: store", ":4: clusters.lab.endpoints", ":9: people.bob.unx");
    }

    @Test
    void the_bare_name_leads_to_a_rehearsal_then_to_init_then_to_health() {
        assertThat(quorate()).isEqualTo(2);
        assertThat(err()).containsSubsequence("quorate rehearse", "quorate init", "quorate health");
    }
}
