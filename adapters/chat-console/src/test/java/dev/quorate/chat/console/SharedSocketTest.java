package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedSocketTest {

    @TempDir
    Path directory;

    @Test
    void a_listed_login_joins_the_same_room() throws Exception {
        try (var bot = start("bob"::equals);
                var client = new RawClient(shared()).in("ops")) {
            bot.tell("console:ops", new Notice.Answered("hello"));
            assertThat(client.text()).isEqualTo("hello");
            assertThat(Files.getPosixFilePermissions(shared())).isEqualTo(PosixFilePermissions.fromString("rw-rw-rw-"));
        }
        assertThat(shared()).doesNotExist();
    }

    @Test
    void a_login_that_is_not_listed_reads_nothing_of_the_room() throws Exception {
        try (var bot = start("alice"::equals)) {
            bot.tell("console:ops", new Notice.Answered("private"));
            try (var client = new RawClient(shared())) {
                assertThat(client.text()).contains("quorate init --add-person bob");
                assertThat(client.read()).isInstanceOf(BoundedLineReader.End.class);
            }
        }
    }

    @Test
    void a_directory_that_others_can_write_to_closes_only_the_shared_socket() throws Exception {
        var open = Files.createDirectory(directory.resolve("shared"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));
        try (var bot = start(_ -> true);
                var _ = bot.rawClient().in("ops")) {
            assertThat(shared()).doesNotExist();
        }
    }

    private Path shared() {
        return directory.resolve("shared/chat.sock");
    }

    private ConsoleFixture start(Predicate<String> admits) throws ListenException {
        return new ConsoleFixture(
                directory.resolve("chat.sock"),
                false,
                _ -> new SocketPeer("bob", false, Optional.empty()),
                Samples.AT,
                Optional.of(new ConsoleChat.SharedSocket(shared(), admits)));
    }
}
