package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.command.DurationParser;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.wiring.ConnectedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `quorate check reboot HOST`: the chat's question without a bot, with an exit code for playbooks. `patience` is
/// empty if it asks only once.
public record CheckRebootCommand(
        ObservationOptions call,
        Target target,
        Optional<Duration> patience,
        boolean allowsUnchecked,
        Clock clock,
        CommandOutput streams)
        implements Command {
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Option<String> WAIT = Option.text(
                    "--wait", "DURATION", "Ask again until the answer is yes, for at most this time. Default: 10m.")
            .withFallback("10m");
    private static final Option<Boolean> ALLOW_UNCHECKED = Option.flag(
            "--allow-unchecked", "Answer yes even if the host or the store cannot be inspected, as without SSH.");
    private static final Option<String> CLUSTER =
            Option.text("--cluster", "CLUSTER", "A configured cluster. Default: all that have this host.");

    /// The options that no other form of `check` takes.
    static final List<Option<?>> OPTIONS = Stream.concat(
                    Stream.<Option<?>>of(WAIT, ALLOW_UNCHECKED, CLUSTER, ObservationOptions.JUMP),
                    EtcdOptions.ALL.stream())
            .toList();

    /// `words` follow `check reboot`. That is no subcommand, because `reboot` is a file's name in any later place.
    static CheckRebootCommand of(Arguments given, List<String> words, Clock clock, CommandOutput commandOutput) {
        var patience = given.get(WAIT).map(text -> parsePatience(text, given));
        var hosts = words.stream()
                .map(word -> Url.parse(word).map(Url::brief).orElse(word))
                .toList();
        if (hosts.size() != 1 || !Address.isValid(hosts.getFirst())) {
            throw given.usageError(
                    "`check reboot` takes one address, name or hex id, such as 10.0.1.2. For a file named reboot,"
                            + " write ./reboot.");
        }
        return new CheckRebootCommand(
                ObservationOptions.of(given, given.get(CLUSTER)),
                new Target(hosts.getFirst()),
                patience,
                given.isOn(ALLOW_UNCHECKED),
                clock,
                commandOutput);
    }

    private static Duration parsePatience(String text, Arguments given) {
        var ambiguity = DurationParser.findAmbiguity(text);
        if (ambiguity.isPresent()) {
            throw given.usageError("--wait " + ambiguity.get() + ".");
        }
        return DurationParser.parse(text)
                .orElseThrow(() -> given.usageError("--wait takes a time such as 90s or 15m. Put the host before it."));
    }

    @Override
    public int run() throws InterruptedException {
        var deadline = clock.elapsed().plus(patience.orElse(Duration.ZERO));
        var source = new StandaloneClusters("check reboot " + target, call, clock, streams);
        while (true) {
            try {
                return source.withClusters((clusters, store) -> ask(clusters, store, deadline));
            } catch (SetupException e) {
                // The one endpoint that was named may be on the host that is rebooting.
                if (e.isMisuse() || !pauseBefore(deadline)) {
                    streams.err().println("quorate: " + TextEscaper.escapeLine(String.valueOf(e.getMessage())));
                    return e.isMisuse() || patience.isEmpty() ? ExitCode.USAGE : ExitCode.TIMED_OUT;
                }
            }
        }
    }

    /// Prints only the last answer. `deadline` is by the clock's elapsed time.
    int ask(List<ConnectedCluster> clusters, Optional<StoreSettings> store, Duration deadline)
            throws InterruptedException {
        var inquiry = new RebootInquiry(clusters, store, allowsUnchecked, clock);
        var shown = List.<List<RebootCode>>of();
        while (true) {
            List<RebootAnswer> answers;
            try (var _ = streams.showProgress("checking")) {
                answers = inquiry.ask(target);
            }
            if (answers.stream().anyMatch(RebootAnswer.UnknownHost.class::isInstance)) {
                return print(answers, ExitCode.USAGE);
            }
            var refusing = answers.stream()
                    .flatMap(answer -> answer instanceof RebootAnswer.Judged judged
                                    && !judged.verdict().isYes()
                            ? Stream.of(judged)
                            : Stream.empty())
                    .toList();
            if (refusing.isEmpty()) {
                return print(answers, ExitCode.GOOD);
            }
            var codes =
                    refusing.stream().map(RebootAnswer.Judged::blockingCodes).toList();
            if (!codes.equals(shown) && clock.elapsed().compareTo(deadline) < 0) {
                refusing.forEach(
                        answer -> streams.err().println("Waiting: " + TextEscaper.escapeLine(answer.firstReason())));
                shown = codes;
            }
            if (!pauseBefore(deadline)) {
                return print(answers, patience.isPresent() ? ExitCode.TIMED_OUT : ExitCode.BAD);
            }
        }
    }

    /// Returns false at once if the time is over.
    private boolean pauseBefore(Duration deadline) throws InterruptedException {
        var left = deadline.minus(clock.elapsed());
        if (left.isPositive()) {
            clock.pause(left.compareTo(PAUSE) < 0 ? left : PAUSE);
        }
        return left.isPositive();
    }

    private int print(List<RebootAnswer> answers, int exitCode) {
        var now = clock.now();
        var lines = answers.stream().flatMap(answer -> answer.report().text().lines());
        streams.print(
                call.json(),
                answers.stream().map(answer -> answer.toJson(now)).toList(),
                lines.map(TextEscaper::escapeLine).toList());
        return exitCode;
    }
}
