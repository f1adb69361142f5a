package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// A client that says exactly the bytes it is given and reads line by line, each with a deadline.
public final class RawClient implements AutoCloseable {
    private final SocketChannel channel;
    private final BoundedLineReader input;

    RawClient(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        input = new BoundedLineReader(channel, ConsoleProtocol.MAX_ANSWER_BYTES);
    }

    public RawClient send(String line) throws IOException {
        var bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        return this;
    }

    /// Joins a room and reads the welcome.
    public RawClient in(String room) throws Exception {
        send("{\"room\":\"" + room + "\"}");
        assertThat(next().path("welcome").path("room").asText()).isEqualTo("console:" + room);
        return this;
    }

    public JsonNode next() throws Exception {
        return switch (read()) {
            case BoundedLineReader.Line(var text) -> ConsoleProtocol.JSON.readTree(text);
            case BoundedLineReader.TooLong _, BoundedLineReader.End _ -> throw new AssertionError("the bot hung up");
        };
    }

    /// Returns the texts of all lines before the line `mark`.
    List<String> textsUpTo(String mark) throws Exception {
        var texts = new ArrayList<String>();
        for (var text = text(); !text.equals(mark); text = text()) {
            texts.add(text);
        }
        return texts;
    }

    String text() throws Exception {
        return next().path("text").asText();
    }

    BoundedLineReader.ReadResult read() throws Exception {
        var reading = new FutureTask<>(input::next);
        Thread.ofVirtual().start(reading);
        return reading.get(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
