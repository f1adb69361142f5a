package dev.quorate.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClusterHistoryViewTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:11:40Z");

    @Test
    void a_figure_that_was_not_read_for_minutes_is_not_drawn_as_a_climb() {
        var recent = IntStream.rangeClosed(0, 24)
                .mapToObj(at -> point(720 - 30 * at, at == 0 || at == 22 || at == 24 ? at : Past.Point.NOT_READ))
                .toList();

        assertThat(countLines(recent, List.of())).containsExactly(1L, 2L, 1L);
    }

    @Test
    void every_chart_has_a_gap_where_no_bot_was_watching() {
        var recent =
                IntStream.of(720, 690, 30, 0).mapToObj(ago -> point(ago, 5)).toList();

        assertThat(countLines(recent, List.of())).containsExactly(2L, 2L, 2L);
    }

    @Test
    void old_sizes_are_joined_at_their_own_interval() {
        var sizes = IntStream.of(3400, 3160, 2920, 510, 270)
                .mapToObj(ago -> point(ago, 5))
                .toList();

        assertThat(countLines(List.of(point(30, 5), point(0, 5)), sizes)).containsExactly(1L, 1L, 2L);
    }

    /// Counts the separate lines in the charts of the response time, the fsync and the size.
    private static List<Long> countLines(List<Past.Point> recent, List<Past.Point> sizes) {
        var past = Past.NONE.withMembers(
                Map.of(new Address("10.0.1.1"), new Past.Course(recent, sizes, Optional.empty())));
        return ClusterHistoryView.of(past, HistoryRange.HOUR, SiteLink.to("/"), NOW).charts().stream()
                .map(chart -> chart.series()
                        .getFirst()
                        .path()
                        .chars()
                        .filter(c -> c == 'M')
                        .count())
                .toList();
    }

    private static Past.Point point(int secondsAgo, int fsyncMillis) {
        return new Past.Point(NOW.getEpochSecond() - secondsAgo, true, true, 3, fsyncMillis, 1 << 20, 1 << 20);
    }
}
