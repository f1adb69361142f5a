package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.HostsWithoutSsh;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.store.SqliteAuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The exit codes, `--wait` and `--json` of `quorate check reboot`, on simulated clusters and a real store.
@Tag("slow")
final class CheckRebootCommandTest {
    @TempDir
    private Path temporary;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CommandOutput streams = new CommandOutput(
            new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8));
    private final SettableClock time = new SettableClock(TestBot.START);
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, time);
    private List<ConnectedCluster> clusters = List.of(connect(cluster));
    private Optional<StoreSettings> store = Optional.empty();
    private Runnable afterPause = () -> {};

    private final Clock clock = new Clock() {
        @Override
        public Instant now() {
            return time.now();
        }

        @Override
        public void pause(Duration pause) throws InterruptedException {
            time.pause(pause);
            afterPause.run();
        }
    };

    private static ConnectedCluster connect(SimulatedCluster cluster) {
        return ConnectedCluster.of(cluster.inventory(List.of()), cluster, cluster);
    }

    private CheckRebootCommand parse(String words) {
        return (CheckRebootCommand) CommandList.parse(clock, streams, ("check reboot " + words).split(" ", -1));
    }

    private int ask(String words) throws InterruptedException {
        out.reset();
        var command = parse(words);
        return command.ask(
                clusters, store, clock.elapsed().plus(command.patience().orElse(Duration.ZERO)));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private JsonNode firstLine() throws IOException {
        return new ObjectMapper().readTree(out().lines().findFirst().orElseThrow());
    }

    private List<String> codes(boolean blocking) throws IOException {
        return firstLine()
                .path("reasons")
                .valueStream()
                .filter(reason -> reason.path("blocks").asBoolean() == blocking)
                .map(reason -> reason.path("code").asText())
                .toList();
    }

    private Duration waited() {
        return Duration.between(TestBot.START, time.now());
    }

    @Test
    void yes_is_0_and_no_is_1() throws Exception {
        assertThat(ask("node2")).isZero();
        assertThat(out()).startsWith("Yes, you can reboot 10.0.1.2 now.\n");

        cluster.kill(3);
        assertThat(ask("node2 --json")).isEqualTo(1);
        assertThat(Stream.of("kind", "answer", "cluster", "host")
                        .map(firstLine()::path)
                        .map(JsonNode::asText))
                .containsExactly("reboot", "no", "prod-eu", "10.0.1.2");
        assertThat(codes(true)).containsExactly("loses-quorum");
        assertThat(codes(false)).contains("start-checked", "no-store");
        assertThat(err.size()).isZero();
    }

    @Test
    void an_unknown_host_is_2_at_once() throws Exception {
        assertThat(ask("node9 --json --wait --allow-unchecked")).isEqualTo(2);
        assertThat(firstLine().path("answer").asText()).isEqualTo("unknown-host");
        assertThat(waited()).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void wait_ends_with_the_first_yes_and_prints_only_that() throws Exception {
        cluster.kill(3);
        afterPause = () -> {
            if (waited().toSeconds() >= 60) {
                cluster.revive(3);
            }
        };
        assertThat(ask("10.0.1.2 --wait --json")).isZero();
        assertThat(waited()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(70));
        assertThat(out()).hasLineCount(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("Waiting: prod-eu would lose its quorum")
                .hasLineCount(1);
    }

    @Test
    void a_wait_in_vain_is_3() throws Exception {
        cluster.kill(3);
        assertThat(ask("10.0.1.2 --wait 92s")).isEqualTo(3);
        assertThat(waited()).isBetween(Duration.ofSeconds(92), Duration.ofSeconds(94));
        assertThat(out()).startsWith("No, do not reboot 10.0.1.2 now.\n");
        assertThat(parse("10.0.1.2 --wait").patience()).contains(Duration.ofMinutes(10));
    }

    @Test
    void without_ssh_a_yes_must_be_asked_for_and_still_needs_the_quorum() throws Exception {
        clusters = List.of(ConnectedCluster.of(cluster.inventory(List.of()), cluster, new HostsWithoutSsh(clock)));
        assertThat(ask("10.0.1.2 --json")).isEqualTo(1);
        assertThat(codes(true)).containsExactly("host-not-inspected");
        assertThat(ask("10.0.1.2 --allow-unchecked")).isZero();
        assertThat(out()).startsWith("Yes, you can reboot 10.0.1.2 now, but I could not check everything.\n");
        cluster.kill(3);
        assertThat(ask("10.0.1.2 --allow-unchecked")).isEqualTo(1);
    }

    @Test
    void every_cluster_on_the_host_must_agree_and_no_other() throws Exception {
        var events = new SimulatedCluster(new ClusterName("events"), 2, time);
        clusters = List.of(connect(cluster), connect(events));
        assertThat(ask(cluster.memberOn(3).hex())).isZero();
        assertThat(ask("node2 --json")).isEqualTo(1);
        assertThat(out()).hasLineCount(2);
        assertThat(codes(true)).containsExactly("too-few-voters");
        assertThat(ask("node9")).isEqualTo(2);
    }

    @Test
    void a_halted_plan_is_seen_in_the_store_with_and_without_its_bot() throws Exception {
        var file = temporary.resolve("quorate.db");
        store = Optional.of(new StoreSettings.Sqlite(file));
        assertThat(ask("10.0.1.2 --json")).isZero();
        assertThat(codes(false)).contains("no-store");

        try (var audit = SqliteAuditRecord.open(file);
                var bot = TestBot.unstarted("prod-eu", TestBot.START)) {
            bot.configuration.store(audit.store());
            bot.interceptor.showLogs();
            bot.start();
            var plan = bot.plan("restart member 10.0.1.3");
            assertThat(ask("10.0.1.2 --json")).isZero();
            assertThat(codes(false)).contains("plan-waiting").doesNotContain("no-store");

            bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.breakEtcd(3));
            bot.approve(plan);
            bot.awaits(RunState.NEEDS_PERSON);
            assertThat(ask("10.0.1.2 --json")).isEqualTo(1);
        }
        assertThat(ask("10.0.1.2 --json --allow-unchecked")).isEqualTo(1);
        assertThat(codes(true)).containsExactly("plan-under-way");
    }

    @Test
    void a_store_that_cannot_be_read_is_no_yes() throws Exception {
        store = Optional.of(
                new StoreSettings.Sqlite(Files.writeString(temporary.resolve("quorate.db"), "no database")));
        assertThat(ask("10.0.1.2 --json")).isEqualTo(1);
        assertThat(codes(true)).containsExactly("store-unreadable");
    }

    @Test
    void a_configured_cluster_that_does_not_answer_is_a_no() throws IOException {
        var config = ConfigurationFolder.in(temporary)
                .write(ConfigurationFolder.CONSOLE_ONLY.replaceFirst(" *ssh: .*\n", ""));
        var cli = new Cli(streams.out(), streams.err());
        assertThat(cli.run("check", "reboot", "node2", "--json", "--config", config.toString()))
                .isEqualTo(1);
        assertThat(codes(true)).containsExactly("cannot-see");
        assertThat(cli.run("check", "reboot", "node2", "--wait", "1s", "--config", config.toString()))
                .isEqualTo(3);
        assertThat(cli.run("check", "reboot", "node2", "--endpoints", "http://127.0.0.1:1"))
                .isEqualTo(2);
    }

    /// A constant that is renamed changes its id, and fails here.
    @Test
    void the_manual_has_exactly_the_codes_that_exist() throws IOException {
        var section = Files.readString(Path.of("../docs/reference/json.md"))
                .split("### Reasons for a reboot\n", 2)[1]
                .split("\n#", 2)[0];
        assertThat(Pattern.compile("(?m)^\\| `([a-z`, -]+)` \\| (\\w+)")
                        .matcher(section)
                        .results()
                        .filter(row -> !row.group(1).equals("code"))
                        .flatMap(row -> Stream.of(row.group(1).split("`, `")).map(id -> id + " " + row.group(2))))
                .containsExactlyElementsOf(Stream.of(RebootCode.values())
                        .map(code -> code.id()
                                + switch (code.weight()) {
                                    case OBJECTION -> " always";
                                    case MISSING_FACT -> " unless";
                                    case NOTE -> " never";
                                })
                        .toList());
    }
}
