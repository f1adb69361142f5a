package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.chat.People.Account;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChatAdderTest {
    private static final String ROOM = "mattermost:4xp9fdt77pncbef59f4k1qe83o";
    private static final String USER = "9tq4xk1mfjg6ursb3hzw8ycdoe";
    private static final String LOGIN = System.getProperty("user.name", "root");
    private static final SetupDialog SCRIPT =
            new SetupDialog(new PrintStream(OutputStream.nullOutputStream()), Optional.empty(), _ -> () -> {});
    private static final String TWO_CLUSTERS = """
        store: sqlite:quorate.db
        defaults: {rooms: ["console:ops"]}
        clusters:
          one: {endpoints: ["http://127.0.0.1:1"]}
          two:
            endpoints: ["http://127.0.0.1:2"]
        people:
          dana.smith: {unix: %s, groups: [etcd-oncall]}
        chats:
          console: {socket: chat.sock}
        """.formatted(LOGIN);

    private final ConfigurationFolder folder;
    private final Path token;

    ChatAdderTest(@TempDir Path ofBot, @TempDir Path elsewhere) {
        folder = new ConfigurationFolder(ofBot);
        token = new ConfigurationFolder(elsewhere).put("token", "secret\n", "rw-------");
        folder.write(TWO_CLUSTERS);
    }

    @Test
    void one_cluster_gets_the_room_and_a_listed_login_gets_the_account_once() throws Exception {
        add("two", "url=https://chat.example.com");

        var read = ConfigurationFile.read(folder.file());
        assertThat(read.inventories())
                .extracting(cluster -> cluster.rooms())
                .containsExactly(List.of("console:ops"), List.of("console:ops", ROOM));
        assertThat(read.people().accounts("dana.smith")).contains(Account.ofId("mattermost", USER));
        assertThat(read.chats().console().orElseThrow().sharedSocket()).isEmpty();
        var copy = read.chats().services().getFirst().secrets().getFirst().path();
        assertThat(copy).hasParent(folder.folder()).hasContent("secret");
        assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        var text = Files.readString(folder.file());
        add("two", "url=https://other.example.com");
        assertThat(folder.file()).hasContent(text);
    }

    @Test
    void a_refusal_leaves_neither_an_edit_nor_a_copy_of_the_token() {
        assertThatThrownBy(() -> add("", "url=https://chat.example.com")).hasMessageContaining("--name one");
        assertThatThrownBy(() -> add("two", "url=ftp://chat.example.com")).hasMessageContaining("chats.mattermost.url");
        assertThatThrownBy(() -> add("two", "socket-url=wss://chat.example.com"))
                .hasMessageContaining("--set url=");

        assertThat(folder.file()).hasContent(TWO_CLUSTERS);
        assertThat(folder.folder().toFile().list()).containsExactly("quorate.yaml");
    }

    @Test
    void a_value_cannot_add_keys() {
        assertThatThrownBy(() -> add("two", "url=https://a.example\"}, console: {allow-as: true"))
                .isInstanceOf(SetupException.class);
        assertThat(folder.file()).hasContent(TWO_CLUSTERS);
    }

    private void add(String cluster, String assignment) throws SetupException {
        var chat = NewChat.parse(
                ChatKind.findByRoom(ROOM).orElseThrow(), ROOM, List.of(assignment, "token-file=" + token));
        var person = NewPerson.parse(LOGIN, Optional.of("unix:" + LOGIN + ",mattermost:" + USER), Optional.empty());
        var name = cluster.isEmpty() ? Optional.<String>empty() : Optional.of(cluster);
        assertThat(new ChatAdder(folder.file(), false, name, SCRIPT).add(chat, Optional.of(person)))
                .isInstanceOf(PersonAdder.Listed.class);
    }
}
