package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.runbooks.stage.Golden;
import java.util.List;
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

    @Test
    void data_that_was_set_aside_is_left_to_do_with_its_host_and_path() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(30);
        bot.runs("replace member 10.0.1.2");
        assertThat(ask("postmortem")).contains("Keep it until the cluster is healthy again.");

        bot.seconds(30);

        assertThat(ask("postmortem"))
                .containsPattern(
                        "10.0.1.2 keeps the old data in `/var/lib/etcd2/member.quorate-\\w+`. You can delete it");
    }

    @Test
    void a_lesser_fault_that_began_during_an_outage_does_not_take_its_place() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(30);
        storeIncident("prod", "snapshot-late");

        assertThat(ask("postmortem")).startsWith("# Post-mortem: prod ran with 2 of 3 members");
    }

    @Test
    void the_incident_of_another_rooms_cluster_does_not_exist() throws InterruptedException {
        var hidden = storeIncident("hidden", "members");

        assertThat(ask("postmortem " + hidden.shortId())).startsWith("I know no incident or plan");
        assertThat(ask("postmortem on hidden")).contains("There is no cluster `hidden` in this room.");
    }

    private IncidentId storeIncident(String cluster, String topic) {
        var now = bot.clock.now();
        var opened = new IncidentEvent.Opened(cluster, topic, List.of("console:lab"), now);
        var id = IncidentId.of(now, topic);
        bot.journal.toStore().incidents().append(new IncidentEntry(id, 1, now, opened));
        return id;
    }
}
