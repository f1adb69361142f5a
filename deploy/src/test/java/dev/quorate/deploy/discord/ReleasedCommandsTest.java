package dev.quorate.deploy.discord;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.testing.Await;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every slash command that a release has registered is still there, with its options. The fake Discord refuses what
/// is beyond Discord's limits: 25 names on a level, and 8,000 characters in a command.
final class ReleasedCommandsTest {
    /// Lines may be added here, never changed. `!` marks a required option.
    private static final String RELEASED = """
        replace-member: member! cluster reason
        add-member: name! address! cluster reason
        promote-proxy: address! cluster reason
        remove-member: member! cluster reason
        move-member: member! address! cluster reason
        recover-cluster-from: member! lost cluster reason
        restore-cluster-from: snapshot! cluster reason
        preview: command!
        approve: plan! cluster reason
        deny: plan! reason!
        withdraw: plan!
        recheck: plan!
        stop: plan cluster
        resume: plan cluster
        retry: plan cluster
        abort: plan cluster
        health: cluster
        members: cluster
        status: run cluster
        brief: run cluster
        clusters:
        whoami:
        help: command
        promote-member: member! cluster reason
        check-upgrade: version! cluster
        more restore-cluster-from: snapshot! cluster reason
        more restart-member: member! cluster reason
        more save-snapshot: cluster reason
        more defragment-cluster: cluster reason
        diagnose: member cluster
        page:
        more diagnose: member cluster
        more page:
        more check-upgrade: version! cluster
        more certificates: cluster
        more size: cluster
        more logs: member! cluster
        more snapshots: cluster
        more space: cluster
        more version: cluster
        more history: cluster
        more approvers:
        more quiet: time! cluster reason
        more replace-members: members! with cluster reason
        more restart-members: cluster reason
        more defragment-member: member! cluster reason
        more free-space: cluster reason
        more start-member: member! cluster reason
        more mount-disk-on: member! cluster reason
        more fix-owner-on: member! cluster reason
        more fix-peer-url-of: member! cluster reason
        more move-leader-to: member! cluster reason
        """;

    @Test
    void released_names_keep_their_options_and_get_no_new_required_one() throws InterruptedException {
        try (var stage = DiscordStage.opened()) {
            var discord = stage.discord();
            Await.until("the global command", () -> !discord.commands("").isEmpty());
            var registered = new LinkedHashMap<String, List<String>>();
            Stream.of(FakeDiscord.GUILD, "")
                    .flatMap(guild -> discord.commands(guild).stream())
                    .filter(root -> root.path("name").asText().equals("quorate"))
                    .forEach(root -> collect("", root, registered));

            RELEASED.lines().map(line -> line.split(": ?", -1)).forEach(line -> {
                var options = line[1].isEmpty() ? List.<String>of() : List.of(line[1].split(" ", -1));
                assertThat(registered).containsKey(line[0]);
                assertThat(registered.getOrDefault(line[0], List.of()).stream()
                                .filter(option -> options.contains(option) || option.endsWith("!")))
                        .as(line[0])
                        .containsExactlyElementsOf(options);
                var values = options.stream().flatMap(option -> Stream.of(option.replace("!", ""), "x"));
                assertThat(stage.person(DiscordStage.BOB)
                                .commands(DiscordStage.OPS, "quorate " + line[0], values.toArray())
                                .awaitAnswer()
                                .toString())
                        .as(line[0])
                        .doesNotContain("I do not know this command");
            });
            assertThat(stage.person(DiscordStage.BOB)
                            .commands(DiscordStage.OPS, "quorate-add-members", "members", "x")
                            .awaitAnswer()
                            .toString())
                    .doesNotContain("I do not know this command");
            assertThat(stage.person(DiscordStage.BOB)
                            .commands(DiscordStage.OPS, "quorate-check-reboot", "member", "x")
                            .awaitAnswer()
                            .toString())
                    .doesNotContain("I do not know this command");
        }
    }

    private static void collect(String group, JsonNode parent, Map<String, List<String>> registered) {
        for (var child : parent.path("options")) {
            var name = group + child.path("name").asText();
            if (child.path("type").asInt() == 2) {
                collect(name + " ", child, registered);
            } else {
                registered.put(
                        name,
                        child.path("options")
                                .valueStream()
                                .map(option -> option.path("name").asText()
                                        + (option.path("required").asBoolean() ? "!" : ""))
                                .toList());
            }
        }
    }
}
