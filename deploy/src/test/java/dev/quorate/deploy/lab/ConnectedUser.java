package dev.quorate.deploy.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A console user who is already connected and can send a command immediately. The chat's client takes a second to
/// start, in which a run executes two steps. Uses the console's protocol, see `ConsoleProtocol`.
final class ConnectedUser implements AutoCloseable {
    private final SocketChannel bot;

    ConnectedUser(Path socket, String person) {
        try {
            bot = SocketChannel.open(StandardProtocolFamily.UNIX);
            bot.connect(UnixDomainSocketAddress.of(socket));
            write("{\"as\":\"" + person + "\"}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void says(String word) {
        try {
            write("{\"say\":\"" + word + "\"}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the lines that the bot sends, until it closes the connection.
    Stream<String> hearAll() {
        return new BufferedReader(Channels.newReader(bot, StandardCharsets.UTF_8)).lines();
    }

    private void write(String line) throws IOException {
        var bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            bot.write(bytes);
        }
    }

    @Override
    public void close() {
        try {
            bot.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
