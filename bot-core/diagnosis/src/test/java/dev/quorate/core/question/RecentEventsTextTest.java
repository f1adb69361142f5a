package dev.quorate.core.question;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Report;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecentEventsTextTest {
    private static final Past.Event ELECTION = new Past.Event(Scene.AT.minusSeconds(60), "The leader changed.");

    @Test
    void a_member_that_is_back_since_the_last_check_ends_the_list() {
        assertThat(listEvents(new Ward(), false, 1)).last().asString().endsWith("10.0.1.2 answered again.");
    }

    @Test
    void a_member_that_is_gone_since_the_last_check_ends_the_list() {
        assertThat(listEvents(new Ward().silent(2, EndpointView.Silence.REFUSED), true, 1))
                .last()
                .asString()
                .endsWith("10.0.1.2 stopped answering.");
    }

    @Test
    void nothing_is_added_to_a_history_that_is_current() {
        assertThat(listEvents(new Ward(), true, 1)).hasSize(3).contains("Recent events:");
    }

    @Test
    void a_shortened_list_says_so() {
        assertThat(listEvents(new Ward(), true, 9)).hasSize(8).contains("Recent events (the last 6 of 9):");
    }

    @Test
    void a_disk_that_was_slow_at_times_gets_one_line_beside_a_fault_and_none_otherwise() {
        var points = Stream.of(256, 32, 512, 16)
                .map(millis -> new Past.Point(Scene.AT.getEpochSecond() - 90, true, false, 1, millis, 1, 1))
                .toList();
        var past = Past.NONE
                .withMembers(Map.of(Scene.address(2), new Past.Course(points, List.of(), Optional.empty())))
                .withEvents(List.of(ELECTION));
        var now = new Ward().seen();
        var seen = now.withExam(now.exam().withPast(past));

        assertThat(Report.of(RecentEventsText.of(seen, true)).text())
                .containsOnlyOnce("fsync")
                .containsSubsequence("rose to 512 ms", ELECTION.text());
        assertThat(Report.of(RecentEventsText.of(seen, false)).text())
                .contains(ELECTION.text())
                .doesNotContain("fsync");
    }

    /// `wasUp` is what the watch last saw of the second member.
    private static List<String> listEvents(Ward ward, boolean wasUp, int elections) {
        var point = new Past.Point(Scene.AT.getEpochSecond() - 5, wasUp, false, 1, 1, 1, 1);
        var past = Past.NONE
                .withMembers(Map.of(Scene.address(2), new Past.Course(List.of(point), List.of(), Optional.empty())))
                .withEvents(Collections.nCopies(elections, ELECTION));
        var seen = ward.seen();
        return RecentEventsText.of(seen.withExam(seen.exam().withPast(past)), true).stream()
                .map(Report.Row::text)
                .toList();
    }
}
