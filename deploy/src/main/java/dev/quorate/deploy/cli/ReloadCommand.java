package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.serve.ReloadSocket;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// `quorate reload`, which is what `systemctl reload` runs.
record ReloadCommand(Path config, Clock clock, CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "reload",
                    """
                    Makes the running bot apply its configuration again.
                    Exits 1 and says why if the bot keeps the previous configuration.\
                    """,
                    (given, clock, commandOutput) -> new ReloadCommand(given.configFile(), clock, commandOutput))
            .withOptions(Option.CONFIG)
            .withExamples("reload");

    /// A bot that has just been started needs a moment to open its socket.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_ANSWER_BYTES = 64 * 1024;

    @Override
    public int run() throws InterruptedException {
        var socket = ReloadSocket.find(config);
        try (var channel = connect(socket)) {
            return printResult(requestReload(channel));
        } catch (IOException e) {
            return streams.fail("not reloaded: no bot with " + config + " answers at " + socket + " (" + e.getMessage()
                    + "). Run this with sudo. If `store` has changed, restart the bot.");
        }
    }

    private SocketChannel connect(Path socket) throws IOException, InterruptedException {
        var end = clock.elapsed().plus(CONNECT_TIMEOUT);
        while (Files.notExists(socket) && clock.elapsed().compareTo(end) < 0) {
            clock.pause(Duration.ofMillis(100));
        }
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    private static String requestReload(SocketChannel channel) throws IOException, InterruptedException {
        channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
        var answer = Deadline.start(() -> Channels.newInputStream(channel).readNBytes(MAX_ANSWER_BYTES));
        var timeout = ReloadSocket.RELOAD_TIMEOUT.plusSeconds(5);
        try {
            return new String(answer.get(timeout.toSeconds(), TimeUnit.SECONDS), StandardCharsets.UTF_8);
        } catch (ExecutionException | TimeoutException _) {
            return "";
        }
    }

    private int printResult(String answer) {
        if (answer.equals(ReloadSocket.SUCCESS_REPLY)) {
            return streams.print(List.of("The bot has applied " + config + "."));
        }
        return streams.fail(
                answer.isEmpty()
                        ? "not reloaded: the bot has exited or does not answer. See its log."
                        : "not reloaded. The previous configuration still applies.\n" + answer);
    }
}
