package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.Golden;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The document that `postmortem` prints in a terminal.
final class PostmortemTest {
    @AutoClose
    private final WatchingBot bot = new WatchingBot(true, "prod");

    PostmortemTest() throws InterruptedException {}

    private String ask(String words) throws InterruptedException {
        return bot.reply("dave", words).text();
    }

    @Test
    void an_outage_and_its_repair_are_told_once_and_in_order() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(60);
        var _ = bot.reply("alice", "ack because I am <b>on it</b>");
        bot.cluster().kill(3);
        bot.seconds(60);
        bot.cluster().revive(3);
        bot.seconds(60);
        bot.runs("replace member 10.0.1.2");
        bot.seconds(30);

        var document = ask("postmortem");

        Golden.matches("postmortem", document.replaceAll("\\b[0-9a-f]{8}\\b", "ID") + "\n");
        var plan = document.replaceFirst("(?s).*approved plan (\\w+).*", "$1");
        assertThat(ask("post-mortem " + plan + " on prod")).isEqualTo(document);
    }

    @Test
    void a_repair_that_came_after_the_last_incident_has_its_own() throws InterruptedException {
        assertThat(ask("postmortem")).startsWith("My record has no incident and no repair of prod");
        bot.cluster().kill(2);
        bot.seconds(30);
        bot.cluster().revive(2);
        bot.seconds(60);
        assertThat(ask("postmortem")).contains("ran with 2 of 3 members").doesNotContain("## Quorum");

        bot.cluster().wipeMemberData(3);
        bot.runs("replace member 10.0.1.3");

        assertThat(ask("postmortem"))
                .startsWith("# Post-mortem: Replace member 10.0.1.3")
                .contains("because its data is gone", "bob approved it", "all members held the same data");
        assertThat(ask("postmortem 0000")).startsWith("I know no incident or plan `0000`");
    }
}
