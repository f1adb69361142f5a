package dev.quorate.chat.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SlackSetupCheckTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final Map<String, String> people = new HashMap<>();
    private FakeSlack slack;

    @BeforeEach
    void start() throws InterruptedException {
        slack = FakeSlack.start(clock);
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

    @Test
    void everybody_is_looked_up_within_the_rate_limit_and_who_does_not_count_is_named() {
        addPeople(150);
        slack.changeUser("U0P99", user -> user.addProperty("is_restricted", true));
        people.put("U0TYPO", "tom");

        assertThat(String.join("\n", examined(List.of())))
                .contains(
                        "POOR person p99 (U0P99) cannot ask or approve: This Slack account is a guest.",
                        "POOR person tom (U0TYPO) cannot ask or approve: Slack knows no such account",
                        "GOOD people: 149 of 151 accounts confirmed")
                .doesNotContain("BAD");
        assertThat(slack.violations()).isEmpty();
    }

    @Test
    void the_check_fails_if_nobody_counts() {
        people.put("U0TYPO", "tom");

        assertThat(examined(List.of()).getLast()).startsWith("BAD people: nobody can");
    }

    @Test
    void lookups_that_do_not_work_fail_the_check_without_a_line_for_everybody() {
        addPeople(10);
        slack.faults().only("users.info");
        slack.faults().serverErrors(100);

        assertThat(examined(List.of()))
                .anyMatch(line -> line.startsWith("POOR people: the others were not tried"))
                .filteredOn(line -> line.startsWith("BAD"))
                .hasSize(3)
                .allMatch(line -> line.contains("users.info: HTTP 500"));
    }

    @Test
    void a_history_that_cannot_be_read_is_a_warning() {
        slack.channel("C0ROOM");
        slack.faults().only("conversations.history");
        slack.faults().serverErrors(100);

        assertThat(examined(List.of("C0ROOM")).getLast()).startsWith("POOR room C0ROOM: I cannot read its history");
    }

    private void addPeople(int count) {
        IntStream.range(0, count).forEach(at -> people.put("U0P" + at, "p" + at));
        people.keySet().forEach(slack::person);
    }

    private List<String> examined(List<String> rooms) {
        return SlackSetupCheck.run(
                        slack.apiUrl(),
                        DirectNetwork.INSTANCE,
                        new SlackToken(FakeSlack.BOT_TOKEN),
                        Optional.empty(),
                        rooms,
                        people,
                        clock)
                .stream()
                .map(finding -> finding.grade() + " " + finding.what() + ": " + finding.instead())
                .toList();
    }
}
