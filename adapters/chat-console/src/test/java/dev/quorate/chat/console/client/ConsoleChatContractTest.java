package dev.quorate.chat.console.client;

import dev.quorate.chat.console.ConsoleFixture;
import dev.quorate.contract.ChatContract;
import dev.quorate.core.port.chat.ChatPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the terminal chat meets the contract of every chat, as seen by its own client.
final class ConsoleChatContractTest extends ChatContract {
    @TempDir
    Path directory;

    private ConsoleFixture fixture;

    @BeforeEach
    void open() throws Exception {
        fixture = ConsoleFixture.at(directory.resolve("chat.sock"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Override
    protected ChatPort.Live chat() {
        return fixture.chat;
    }

    /// Completion is answered after the backlog, so its answer marks the end.
    @Override
    protected List<String> lines(String room) {
        var transcript = new TranscriptFormatter(new LineColors(false), false);
        var lines = new ArrayList<String>();
        try (var rawClient = fixture.rawClient().in(room.substring(room.indexOf(':') + 1))) {
            rawClient.send("{\"complete\":\"\"}");
            for (var json = rawClient.next(); !json.has("candidates"); json = rawClient.next()) {
                lines.addAll(transcript.format(new ChatLine(json)));
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        return lines;
    }
}
