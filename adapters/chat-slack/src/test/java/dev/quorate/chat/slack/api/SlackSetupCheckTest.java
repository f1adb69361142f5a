package dev.quorate.chat.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.network.Network;
import dev.quorate.core.rehearsal.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SlackSetupCheckTest {
    private FakeSlack slack;

    @BeforeEach
    void start() throws InterruptedException {
        slack = FakeSlack.start(new SettableClock(Instant.parse("2026-11-22T02:11:40Z")));
    }

    @AfterEach
    void stop() {
        slack.close();
    }

    /// The clock stands still: a call too many would be refused.
    @Test
    void of_many_rooms_so_many_are_tried_as_slack_allows_at_once_and_that_is_said() {
        var rooms = IntStream.range(0, 60).mapToObj(at -> "C0ROOM" + at).toList();
        rooms.forEach(room -> slack.channel(room));

        assertThat(examined(rooms))
                .filteredOn(finding -> !finding.startsWith("GOOD"))
                .singleElement()
                .asString()
                .startsWith("POOR rooms: only the first 20 of 60 were tried");
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void the_page_of_a_proxy_is_no_fault_of_ours() {
        slack.faults().answerOddly("<html>Blocked</html>");

        assertThat(examined(List.of()))
                .singleElement()
                .asString()
                .startsWith("BAD bot token")
                .contains("check your HTTP proxy");
    }

    private List<String> examined(List<String> rooms) {
        return SlackSetupCheck.run(
                        slack.apiUrl(),
                        Network.withJavaDefaults(),
                        new SlackToken(FakeSlack.BOT_TOKEN),
                        Optional.empty(),
                        rooms)
                .stream()
                .map(finding -> finding.grade() + " " + finding.what() + ": " + finding.instead())
                .toList();
    }
}
