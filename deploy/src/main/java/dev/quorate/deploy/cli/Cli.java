package dev.quorate.deploy.cli;

import dev.quorate.core.notice.Escaped;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.CannotSetUp;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.deploy.yaml.InvalidValue;
import java.io.PrintStream;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Runs one command line. A failure prints one line on stderr, and the log has the details.
public final class Cli {
    private final Streams streams;
    private final Clock clock = new SystemClock();

    public Cli(PrintStream out, PrintStream err) {
        streams = new Streams(out, err);
    }

    public int run(String... arguments) {
        try {
            return run(Arguments.parse(arguments));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Exit.BAD;
        } catch (InvalidValue e) {
            return streams.misused(String.join("\n", e.lines()));
        } catch (CannotSetUp e) {
            streams.failed(Escaped.line(String.valueOf(e.getMessage())));
            return e.isMisuse() ? Exit.USAGE : Exit.BAD;
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(Cli.class).debug("a fault of ours", e);
            return streams.failed(
                    "a fault of Quorate itself stopped this (" + e.getClass().getSimpleName()
                            + "); run it again with QUORATE_LOG=debug and report what it prints");
        }
    }

    private int run(Call call) throws InterruptedException, CannotSetUp {
        return switch (call) {
            case Call.Serve(var config) -> new Serving(config, ConfigurationFile.read(config), clock, streams).run();
            case Call.Rehearse(var socket) -> new RehearseCommand(socket, clock, streams).run();
            case Call.Check check -> new CheckCommand(check, clock, streams).run();
            case Call.CheckUpgrade check -> new CheckUpgradeCommand(check, clock, streams).run();
            case Call.Render render -> new RenderCommand(render, clock, streams).run();
            case Call.Chat chat -> new ChatCommand(chat, streams).run();
            case Call.RecordList(var config, var json, var filter) ->
                new RecordCommand(config, streams).list(json, filter);
            case Call.Tour _ -> RehearseCommand.tour(clock, streams);
            case Call.Health health -> new HealthCommand(health, clock, streams).run();
            case Call.Init init -> new InitCommand(init, clock, streams).run();
            case Call.CheckSyntax(var config) -> {
                var _ = ConfigurationFile.read(config);
                yield Exit.GOOD;
            }
            case Call.RecordExport(var config, var run, var format) ->
                new RecordCommand(config, streams).export(run, format);
            case Call.RecordVerify(var config, var file, var witness) ->
                new RecordCommand(config, streams).verify(file, witness);
            case Call.RecordShow(var config, var run, var json) -> new RecordCommand(config, streams).show(run, json);
            case Call.Version _ -> streams.print(List.of(Build.running().line()));
            case Call.Help(var text) -> streams.print(List.of(text.stripTrailing()));
            case Call.Misuse(var line) -> streams.misused(line);
        };
    }
}
