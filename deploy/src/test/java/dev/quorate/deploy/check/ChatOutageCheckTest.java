package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChatOutageCheckTest {
    private static final String BOTH_ROOMS = "rooms: [\"slack:C024BE91L\", \"console:ops\"]";

    @TempDir
    private Path temporary;

    private String dave = "dave: {slack: U0DAVE}";

    @Test
    void an_asker_outside_the_group_and_enough_approvers_in_another_chat_need_no_warning() {
        assertThat(check(cluster("prod", BOTH_ROOMS), "alice", "bob", "dave")).isEmpty();
    }

    @Test
    void the_asker_does_not_count_as_an_approver() {
        assertThat(check(cluster("prod", BOTH_ROOMS), "alice", "bob")).isEmpty();
        dave = "dave: {slack: U0DAVE, groups: [etcd-oncall]}";

        assertThat(check(cluster("prod", BOTH_ROOMS), "alice", "bob"))
                .containsExactly(
                        "warn  slack: if this chat is down, too few people can ask for and approve disaster plans in"
                                + " prod  - under `people`, give unix accounts to an asker and 2 approvers from"
                                + " etcd-oncall");
    }

    @Test
    void only_chats_in_which_the_cluster_has_a_room_count() {
        var clusters = cluster("prod", "rooms: [\"slack:C024BE91L\"]") + cluster("lab", "rooms: [\"console:ops\"]");

        assertThat(check(clusters, "alice", "bob", "dave"))
                .singleElement()
                .asString()
                .contains("changing, destructive and disaster plans in prod  - add the console or a second chat");
    }

    @Test
    void a_rule_that_cannot_be_met_anyway_is_not_blamed_on_the_chat() {
        dave = "";

        assertThat(check(cluster("prod", BOTH_ROOMS), "alice", "bob")).isEmpty();
    }

    @Test
    void a_thousand_clusters_share_one_line() {
        var clusters = IntStream.range(0, 1000)
                .mapToObj(at -> cluster("c" + at, BOTH_ROOMS))
                .collect(Collectors.joining());

        assertThat(check(clusters, "alice")).singleElement().asString().contains("c0, c1, c2 and 997 more");
    }

    private static String cluster(String name, String settings) {
        return "  %s: {endpoints: [\"http://%s.invalid:2379\"], %s}\n".formatted(name, name, settings);
    }

    private List<String> check(String clusters, String... logins) {
        var text = """
            store: sqlite:quorate.db
            people:
              alice: {slack: U0ALICE, groups: [etcd-oncall]}
              bob: {slack: U0BOB, groups: [etcd-oncall]}
              %s
            chats:
              slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app}
              console: {socket: chat.sock}
            clusters:
            """.formatted(dave);
        for (var login : logins) {
            text = text.replace(login + ": {", login + ": {unix: " + login + ", ");
        }
        var folder = ConfigurationFolder.in(temporary);
        folder.write(text + clusters);
        return ChatOutageCheck.run(ConfigurationFile.read(folder.file())).stream()
                .map(CheckLine::format)
                .toList();
    }
}
