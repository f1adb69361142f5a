package dev.quorate.deploy.cli.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Clock;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.deploy.cli.ChatCommand;
import dev.quorate.deploy.cli.CheckCommand;
import dev.quorate.deploy.cli.CheckUpgradeCommand;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.cli.CommandList;
import dev.quorate.deploy.cli.DiagnoseCommand;
import dev.quorate.deploy.cli.RecordListCommand;
import dev.quorate.deploy.record.RunList;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ArgumentsTest {
    private static final Optional<Path> FILE = Optional.of(Path.of("q.yaml"));
    private static final String ETCD = "--endpoints --inventory --certs --cacert --cert --key --user --password-file"
            + " --statefulset --namespace --context --kubeconfig --container --tls-secret --ca-secret"
            + " --password-secret";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final CommandOutput commandOutput = new CommandOutput(stream, stream);
    private final Clock clock = new SystemClock();

    private Command parse(String line) {
        return CommandList.parse(clock, commandOutput, line.split(" ", -1));
    }

    private String run(int exit, String line) {
        printed.reset();
        assertThat(new Cli(stream, stream).run(line.split(" ", -1))).isEqualTo(exit);
        return printed.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "rehearse, --socket",
        "init, --config --name --people --ssh-user --trust --no-ssh " + ETCD,
        "health, --config --json --watch " + ETCD,
        "diagnose, --config --json --watch --cluster " + ETCD,
        "serve, --config",
        "check, --syntax --config --json --wait --allow-unchecked --cluster --jump " + ETCD,
        "render, --form --config --json",
        "chat, --config --socket --room --as -c --command --json --no-wait --timeout",
        "record list, --since --cluster --limit --config --json",
        "record show, --config --json",
        "record export, --config --format",
        "record verify, --config --checkpoint"
    })
    void no_option_is_ever_dropped(String command, String options) {
        assertThat(CommandList.allCommands()
                        .filter(spec -> spec.qualifiedName(" ").equals("quorate " + command))
                        .flatMap(spec -> spec.optionsMap().keySet().stream()))
                .contains(options.split(" ", -1));
    }

    @Test
    void every_command_has_an_example_that_is_understood() {
        var word = Pattern.compile("'[^']*'|\\S+");
        assertThat(CommandList.allCommands().map(spec -> (Usage) spec.userObject()))
                .allSatisfy(usage -> assertThat(usage.examples()).isNotEmpty().allSatisfy(example -> {
                    var words = word.matcher(example.replaceFirst(" [|>] .*", ""))
                            .results()
                            .map(found -> found.group())
                            .toArray(String[]::new);
                    assertThat(CommandList.parse(clock, commandOutput, words)).isNotNull();
                }));
    }

    @Test
    void files_are_checked_with_a_configuration_only_if_one_is_named() {
        var files = List.of(Path.of("a.conf"), Path.of("b.yaml"));
        assertThat(parse("check"))
                .isEqualTo(check(Optional.of(Path.of("/etc/quorate/quorate.yaml")), List.of(), false));
        assertThat(parse("check --json --config=q.yaml")).isEqualTo(check(FILE, List.of(), true));
        assertThat(parse("check a.conf --config q.yaml b.yaml")).isEqualTo(check(FILE, files, false));
        assertThat(parse("check --json a.conf b.yaml")).isEqualTo(check(Optional.empty(), files, true));
    }

    private Command check(Optional<Path> config, List<Path> files, boolean json) {
        return new CheckCommand(config, files, json, clock, commandOutput);
    }

    @Test
    void an_upgrade_is_checked_for_one_cluster_or_all() {
        assertThat((CheckUpgradeCommand) parse("check upgrade v3.6"))
                .returns(TargetRelease.parse("3.6").orElseThrow(), CheckUpgradeCommand::to)
                .returns(Optional.empty(), CheckUpgradeCommand::cluster);
        assertThat((CheckUpgradeCommand) parse("check --json upgrade 3.6.17 prod-eu --config q.yaml"))
                .returns(TargetRelease.parse("3.6.17").orElseThrow(), CheckUpgradeCommand::to)
                .returns(Optional.of("prod-eu"), CheckUpgradeCommand::cluster);
        assertThat(parse("check ./upgrade")).isEqualTo(check(Optional.empty(), List.of(Path.of("./upgrade")), false));
        assertThat(parse("check a.conf upgrade")).isInstanceOf(CheckCommand.class);
    }

    @Test
    void a_chat_takes_everything_at_once() {
        var options = ((ChatCommand)
                        parse("chat --socket s --room ops --as bob -c health --json --journal --no-wait --timeout 9"))
                .clientOptions(StandardInput.KEYBOARD);
        assertThat(options.socket()).isEqualTo(Path.of("s"));
        assertThat(List.of(options.room(), options.as(), options.command()))
                .containsExactly(Optional.of("ops"), Optional.of("bob"), Optional.of("health"));
        assertThat(options.json() && options.journal() && options.noWait()).isTrue();
        assertThat(options.timeout()).contains(Duration.ofSeconds(9));
    }

    @Test
    void a_chat_reads_its_commands_from_a_pipe_unless_it_follows_the_room() {
        var chat = (ChatCommand) parse("chat --socket s");
        assertThat(chat.clientOptions(StandardInput.SCRIPT).command()).contains("-");
        assertThat(chat.clientOptions(StandardInput.KEYBOARD).command()).isEmpty();
        assertThat(((ChatCommand) parse("chat --socket s --follow"))
                        .clientOptions(StandardInput.SCRIPT)
                        .command())
                .isEmpty();
    }

    @Test
    void runs_are_filtered_by_time_cluster_and_number() {
        assertThat(((RecordListCommand) parse("record list")).parseFilter())
                .isEqualTo(new RunList.Filter(Instant.EPOCH, Optional.empty(), Integer.MAX_VALUE));
        assertThat(((RecordListCommand) parse("record list --since 2026-12-01T15:25CET"))
                        .parseFilter()
                        .since())
                .isEqualTo("2026-12-01T14:25:00Z");
        assertThat(((RecordListCommand) parse("record list --since 2026-12-01 --cluster eu --limit 2")).parseFilter())
                .isEqualTo(new RunList.Filter(Instant.parse("2026-12-01T00:00:00Z"), Optional.of("eu"), 2));
    }

    @Test
    void the_word_after_diagnose_is_a_member_and_no_cluster() {
        var diagnose = (DiagnoseCommand) parse("diagnose node2 --endpoints 127.0.0.1:1");
        assertThat(diagnose.member()).contains("node2");
        assertThat(diagnose.call().cluster()).isEmpty();
        assertThat(diagnose.call().hints().endpoints()).contains("127.0.0.1:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "--help", "-h"})
    void help_lists_every_command_and_the_exit_codes(String words) {
        assertThat(run(0, words))
                .contains("serve", "check", "render", "chat", "record", "version", "Exit codes:\n  0  done");
    }

    @Test
    void help_on_a_command_is_the_same_both_ways() {
        assertThat(run(0, "help record show")).isEqualTo(run(0, "record show --help"));
        assertThat(run(0, "help chat")).contains("--no-wait", "--timeout=SECONDS", "--socket=FILE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "completion bash", "completion zsh", "completion fish"})
    void the_man_page_and_the_completions_know_commands_and_options(String line) {
        assertThat(run(0, line)).contains("diagnose", "checkpoint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        record                        | record        | Name a command: list, show, export, verify, backup, restore, sign.
        srve                          |               | Unknown command `srve`. Did you mean `serve`?
        help srve                     |               | Unknown command `srve`. Did you mean `serve`?
        serve now                     | serve         | Unexpected argument `now`.
        serve --confg a               | serve         | Unknown option `--confg`. Did you mean `--config`?
        serve --token hunter2         | serve         | Unknown option `--token`.
        serve --token=hunter2         | serve         | Unknown option `--token`.
        serve --config                | serve         | --config needs a value.
        serve --config a --config b   | serve         | --config is given twice.
        record show                   | record show   | RUN is missing.
        record show a b               | record show   | Unexpected argument `b`.
        record export a --format pdf  | record export | --format must be one of: md, html, json.
        record list --limit 0         | record list   | --limit must be 1 or more.
        record list --since soon      | record list   | --since must look like 30m
        record verify --checkpoint 1  | record verify | --checkpoint must be a position
        render prod-eu node4          | render        | ADDRESS is missing.
        render p n/4 10.0.1.4         | render        | NAME may only contain
        render p n4 10.0.1.4:2380     | render        | ADDRESS must be the IP address
        check upgrade                 | check         | `check upgrade` takes a version
        check upgrade soon            | check         | `check upgrade` takes a version
        check reboot                  | check         | `check reboot` takes one address
        check reboot a b              | check         | `check reboot` takes one address
        check reboot --wait node2     | check         | --wait takes a time
        check reboot a --wait 1M      | check         | --wait 1M is ambiguous
        check reboot a --syntax       | check         | `check reboot` does not take --syntax.
        check a.service --wait        | check         | --wait is only for `check reboot HOST`.
        completion csh                | completion    | SHELL must be one of: bash, zsh, fish.
        chat --config a --socket b    | chat          | Give either --config or --socket.
        chat --json --follow          | chat          | --json, --no-wait and --timeout need -c COMMAND.
        init --accounts unix:bob      | init          | --accounts and --groups need --add-person.
        init --add-person bob carol   | init          | --add-person takes one person
        chat -c health --timeout soon | chat          | --timeout must be a whole number.
        chat -c health --timeout 0    | chat          | --timeout must be 1 to 604800 seconds.
        """)
    void a_mistake_is_named_and_followed_by_the_way_to_help(String words, String topic, String mistake) {
        assertThat(run(2, words))
                .startsWith("quorate: " + mistake)
                .endsWith("\nUsage and examples: quorate help" + (topic == null ? "" : " " + topic) + "\n")
                .hasLineCount(2)
                .doesNotContain("hunter2");
    }
}
