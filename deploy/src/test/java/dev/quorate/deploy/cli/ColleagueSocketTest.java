package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.setup.SharedSocketFolder;
import dev.quorate.deploy.yaml.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `quorate chat` tells somebody who has no configuration.
final class ColleagueSocketTest {
    @TempDir
    Path parent;

    @Test
    void it_names_each_shared_socket_with_its_owner_and_follows_no_link() throws IOException {
        var socket = Files.createFile(
                Files.createDirectory(parent.resolve("quorate-dana")).resolve("chat.sock"));
        Files.createSymbolicLink(parent.resolve("quorate-link"), socket.getParent());
        Files.createDirectory(parent.resolve("quorate-stopped"));

        assertThat(advise())
                .containsExactly(
                        "no file",
                        "To talk to the bot that " + Files.getOwner(socket).getName() + " runs on this machine:",
                        "  quorate chat --socket " + socket);
    }

    @Test
    void without_one_it_says_what_the_colleague_must_do() {
        assertThat(advise()).last().asString().contains("quorate init --add-person");
    }

    private List<String> advise() {
        return ChatCommand.addSharedSockets(new ConfigException("no file"), new SharedSocketFolder(parent))
                .lines();
    }
}
