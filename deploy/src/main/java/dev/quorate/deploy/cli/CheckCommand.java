package dev.quorate.deploy.cli;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.check.CheckRunner;
import dev.quorate.deploy.check.ClusterDiagnosisCheck;
import dev.quorate.deploy.check.SyntaxCheck;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.lint.HostFileLinter;
import dev.quorate.deploy.lint.LiveCluster;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.wiring.SystemResolver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate check`: checks everything that the configuration names, whether the repairs would work, and files that
/// set up etcd on hosts. Without a configuration it checks only the files.
public record CheckCommand(Optional<Path> config, List<Path> files, boolean json, Clock clock, CommandOutput streams)
        implements Command {
    private static final Option<Boolean> SYNTAX =
            Option.flag("--syntax", "Check only the configuration file, without connecting to anything.");
    private static final Operand FILES = Operand.any(
            "FILES",
            "Files that set up etcd on a host: units, environment files, static pods, Ignition and more. Without"
                    + " --config, only these are checked.");

    static final Usage USAGE = Usage.of("check", """
        Tests the configuration, and whether repairs would work. Changes nothing.
        It connects to every endpoint, host and chat, and runs the preflight checks of the repairs.
            Exits 1 if a check fails.

        `check upgrade VERSION [CLUSTER]` tests whether etcd can be upgraded. Exits 1 if it cannot yet.
        `check reboot HOST` tells whether a host may be rebooted now. Exits 0 for yes, 1 for no, 2 if HOST is unknown,
        and 3 if --wait ends without a yes. It takes all options but --syntax.
        The other forms take only --config, --json and --syntax.\
        """, CheckCommand::of)
            .withOptions(SYNTAX, Option.CONFIG, Option.JSON)
            .withOptions(CheckRebootCommand.OPTIONS)
            .withOperands(FILES)
            .withExamples(
                    "check", "check etcd.service etcd.env", "check upgrade 3.6", "check reboot 10.0.1.2 --wait 15m");

    /// The timeout of each observation.
    static final Duration OBSERVATION_TIMEOUT = Duration.ofSeconds(10);

    private static Command of(Arguments given, Clock clock, CommandOutput commandOutput) {
        var words = given.operandValues(FILES);
        if (!words.isEmpty() && words.getFirst().equals("reboot")) {
            // Its exit code 0 would pass for a yes.
            if (given.has(SYNTAX)) {
                throw given.usageError("`check reboot` does not take --syntax.");
            }
            return CheckRebootCommand.of(given, words.subList(1, words.size()), clock, commandOutput);
        }
        for (var option : CheckRebootCommand.OPTIONS) {
            if (given.has(option)) {
                throw given.usageError(option.longName() + " is only for `check reboot HOST`.");
            }
        }
        if (given.has(SYNTAX)) {
            return () -> new CheckCommand(
                            Optional.empty(),
                            words.stream().map(Arguments::parsePath).toList(),
                            given.wantsJson(),
                            clock,
                            commandOutput)
                    .checkSyntax(given.configFile());
        }
        if (!words.isEmpty() && words.getFirst().equals("upgrade")) {
            return CheckUpgradeCommand.of(given, words.subList(1, words.size()), clock, commandOutput);
        }
        var config = words.isEmpty() ? Optional.of(given.configFile()) : given.get(Option.CONFIG);
        return new CheckCommand(
                config, words.stream().map(Arguments::parsePath).toList(), given.wantsJson(), clock, commandOutput);
    }

    @Override
    public int run() throws InterruptedException {
        return config.isPresent() ? run(config.get()) : print(new HostFileLinter(List.of()).lint(files));
    }

    private int checkSyntax(Path config) {
        var lines = new ArrayList<>(SyntaxCheck.run(config, ConfigurationFile.read(config)));
        files.stream()
                .filter(file -> !file.toAbsolutePath()
                        .normalize()
                        .equals(config.toAbsolutePath().normalize()))
                .forEach(file -> lines.add(
                        CheckLine.warn(file + ": not checked", "if it is a configuration, name it with --config")));
        return print(lines);
    }

    private int run(Path config) throws InterruptedException {
        var configuration = ConfigurationFile.read(config);
        var lines = new ArrayList<>(runChecks(
                configuration, Optional.of(new ClusterDiagnosisCheck(configuration, new SystemResolver(), clock))));
        configuration
                .chats()
                .services()
                .forEach(service ->
                        suggestRehearsal(service.name(), configuration, config).ifPresent(lines::add));
        var code = print(lines);
        if (!json) {
            streams.print(List.of("next: " + suggestNextStep(lines, config)));
        }
        return code;
    }

    private static Optional<CheckLine> suggestRehearsal(String chat, Configuration configuration, Path config) {
        return configuration.rooms().stream()
                .filter(room -> room.startsWith(chat + ":"))
                .findFirst()
                .map(room -> CheckLine.ok(chat
                        + ": nothing was posted. Only a rehearsal shows that posting, editing, files and receiving"
                        + " votes work. While the bot is stopped, run `quorate rehearse --config "
                        + Usage.quotePath(config) + " --room " + room + "`"));
    }

    private static String suggestNextStep(List<CheckLine> lines, Path config) {
        return lines.stream()
                .filter(CheckLine::isFailure)
                .findFirst()
                .map(first -> first.what().split(": ", 2)[0] + ": "
                        + (first.block().isEmpty() ? first.instead() : "run the commands under its first failure"))
                .orElse(Usage.commandLineFor("health", config));
    }

    List<CheckLine> runChecks(Configuration configuration, Optional<ClusterDiagnosisCheck> diagnosis)
            throws InterruptedException {
        JavaLoggingBridge.redirect();
        try (var connections = new ClusterConnections(configuration, clock);
                var waiting = streams.showProgress("checking clusters")) {
            var clusters = connections.connectAll();
            var runner = new CheckRunner(configuration, clusters, OBSERVATION_TIMEOUT, clock);
            var lines = new ArrayList<>(runner.run(done -> waiting.setProgress(done, clusters.size()), diagnosis));
            if (!files.isEmpty()) {
                var live = new ArrayList<LiveCluster>();
                for (var connected : clusters) {
                    var seen = connected.testEndpoints(clock, OBSERVATION_TIMEOUT);
                    live.add(new LiveCluster(connected.inventory(), ClusterHealth.of(seen)));
                }
                lines.addAll(new HostFileLinter(live).lint(files));
            }
            var names = PodNames.ofClusters(clusters.stream().map(ConnectedCluster::inventory));
            return lines.stream().map(line -> line.withPodNames(names)).toList();
        }
    }

    int print(List<CheckLine> lines) {
        var now = clock.now();
        streams.print(
                json,
                lines.stream().map(line -> line.toJson(now)).toList(),
                lines.stream().map(CheckCommand::formatLine).toList());
        return lines.stream().anyMatch(CheckLine::isFailure) ? ExitCode.BAD : ExitCode.GOOD;
    }

    private static String formatLine(CheckLine line) {
        var color = switch (line.level()) {
            case OK -> 32;
            case WARN -> 33;
            case FAIL -> 31;
        };
        return CommandOutput.hasColor()
                ? line.format().replaceFirst("\\S+", "\033[" + color + "m$0\033[0m")
                : line.format();
    }
}
