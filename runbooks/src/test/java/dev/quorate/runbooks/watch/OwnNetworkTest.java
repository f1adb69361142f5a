package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class OwnNetworkTest {

    private final WatchingBot bot;

    OwnNetworkTest() throws InterruptedException {
        bot = new WatchingBot(true, "a", "b", "c");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void the_loss_of_the_bots_network_is_one_message() throws InterruptedException {
        bot.sites.forEach(site -> site.etcd().cutOff = true);
        bot.seconds(200);
        assertThat(bot.message().text()).startsWith("I cannot reach a, b, c. The cause may be my own network.");
        bot.restarts();
        bot.seconds(60);
        assertThat(bot.told()).hasSize(1);

        for (var site : bot.sites) {
            site.etcd().cutOff = false;
            bot.seconds(10);
        }
        bot.seconds(30);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void a_cluster_that_goes_silent_later_is_not_hidden_by_the_open_message() throws InterruptedException {
        bot.sites.stream().limit(2).forEach(site -> site.etcd().cutOff = true);
        bot.seconds(300);
        bot.sites.getLast().etcd().cutOff = true;
        bot.seconds(300);

        assertThat(bot.calls()).hasSize(2).last().asString().startsWith("I cannot reach a, b, c.");
    }

    @Test
    void a_cluster_that_stays_silent_afterwards_gets_its_own_message() throws InterruptedException {
        bot.sites.forEach(site -> site.etcd().cutOff = true);
        bot.seconds(60);
        bot.sites.stream().skip(1).forEach(site -> site.etcd().cutOff = false);
        bot.seconds(60);

        assertThat(bot.messages()).extracting(Notice.Incident::cluster).containsExactly("", "a");
    }

    @Test
    void a_cluster_that_is_long_gone_does_not_put_the_next_one_down_to_the_network() throws InterruptedException {
        bot.site().etcd().cutOff = true;
        bot.seconds(60);
        bot.sites.getLast().etcd().cutOff = true;
        bot.seconds(60);

        assertThat(bot.messages()).extracting(Notice.Incident::cluster).containsExactly("a", "c");
    }

    @Test
    void in_a_room_of_several_clusters_the_button_names_its_cluster() throws InterruptedException {
        bot.sites.get(1).cluster().wipeMemberData(2);
        bot.seconds(20);

        var button = bot.message().report().buttons().getFirst();
        assertThat(bot.message().text()).endsWith(button);
        assertThat(bot.reply("alice", button))
                .isInstanceOfSatisfying(
                        Notice.CardShown.class,
                        shown -> assertThat(shown.card()
                                        .request()
                                        .plan()
                                        .ask()
                                        .cluster()
                                        .value())
                                .isEqualTo("b"));
    }
}
