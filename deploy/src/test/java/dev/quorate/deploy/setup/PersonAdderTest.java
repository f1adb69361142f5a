package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PersonAdderTest {

    private static final String TEXT = "# ours\n" + ConfigurationFolder.CONSOLE_ONLY;
    private static final Map<String, UserPrincipal> USERS =
            Map.of("alice", new User(1), "alias", new User(1), "bob", new User(2), "carol", new User(3));

    private record User(int id) implements UserPrincipal {
        @Override
        public String getName() {
            return String.valueOf(id);
        }
    }

    @TempDir
    Path folder;

    @TempDir
    Path shared;

    private Path config;

    @BeforeEach
    void a_configuration() {
        config = ConfigurationFolder.in(folder).put("quorate.yaml", TEXT, "rw-r-----");
    }

    @Test
    void a_colleague_gets_a_line_and_a_socket_once() throws Exception {
        add("carol", null);
        var read = ConfigurationFile.read(config);
        var socket = read.chats().console().orElseThrow().sharedSocket().orElseThrow();
        assertThat(socket.startsWith(shared)).isTrue();
        assertThat(config)
                .hasContent(TEXT.replace("chats:", "  \"carol\": {unix: \"carol\", groups: [\"etcd-oncall\"]}\nchats:")
                        .replace("chat.sock}", "chat.sock, shared-socket: \"" + socket + "\"}"));
        assertThat(Files.getPosixFilePermissions(config)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(add("carol", null))
                .isInstanceOfSatisfying(
                        PersonAdder.Listed.class,
                        again -> assertThat(again.isChanged()).isFalse());
    }

    @Test
    void a_chat_account_joins_a_listed_person_and_opens_no_socket() throws Exception {
        add("bob", "slack:U024BE7LJ");
        assertThat(ConfigurationFile.read(config).people().accounts("bob")).hasSize(2);
        assertThat(shared).isEmptyDirectory();
    }

    @Test
    void the_socket_of_the_service_has_its_group() throws Exception {
        Files.writeString(config, TEXT.replace("chat.sock", "/run/quorate/chat.sock"));
        add("carol", null);
        assertThat(Files.readString(config)).contains("carol").doesNotContain("shared-socket");
    }

    @Test
    void a_link_stays_a_link() throws Exception {
        Files.createSymbolicLink(config, Files.move(config, folder.resolve("real.yaml")));
        add("carol", null);
        assertThat(config).isSymbolicLink().content().contains("carol");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        second | unix:alice               | belongs to alice already
        alias  |                          | same user ID
        typo   |                          | has no login typo
        bob    | unix:carol               | listed already, with another unix account
        carol  | unix:carol,slack:@carol  | not an account of slack
        carol  | slack:U1},groups:[admin] | one account for each chat
        a b    |                          | takes one login
        """)
    void a_mistake_changes_nothing(String name, @Nullable String accounts, String message) {
        assertThatThrownBy(() -> add(name, accounts)).hasMessageContaining(message);
        assertThat(config).hasContent(TEXT);
        assertThat(shared).isEmptyDirectory();
    }

    @Test
    void where_several_groups_approve_none_is_guessed() throws IOException {
        Files.writeString(
                config,
                TEXT.replace("[etcd-oncall]", "[etcd-oncall, leads]") + "policy: {disaster: {from: [leads]}}\n");
        assertThatThrownBy(() -> add("carol", null)).hasMessageContaining("--groups");
    }

    @Test
    void a_shape_that_cannot_be_edited_leaves_the_whole_file() throws Exception {
        var text = TEXT.replace("chat.sock}", "chat.sock # here\n  }");
        Files.writeString(config, text);
        assertThat(add("carol", null)).isInstanceOf(PersonAdder.NotEdited.class);
        assertThat(config).hasContent(text);
    }

    private PersonAdder.Outcome add(String name, @Nullable String accounts) throws SetupException {
        return new PersonAdder(config, new SharedSocketFolder(shared), login -> Optional.ofNullable(USERS.get(login)))
                .add(NewPerson.parse(name, Optional.ofNullable(accounts), Optional.empty()));
    }
}
