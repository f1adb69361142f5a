package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.detect.LogCorpus;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The excerpt of what real etcd has logged, from the hidden middle of a long journal.
final class PendingHostLogTest {
    private static final List<String> NOISE = Collections.nCopies(30, "established a TCP streaming connection");

    private static String excerpt(List<String> middle, int room) {
        var about = Scenes.about(8);
        var lines = Stream.of(NOISE, middle, NOISE).flatMap(List::stream).toList();
        var output = new Notice.HostLines(about.run(), about.plan(), about.mark(), about.host(), about.unit(), lines);
        var entry = new OutboxEntry(1, Scenes.AT, new Outgoing(new Place("console:ops", "t1"), output));
        var log = new PendingHostLog(entry, output);
        log.add(entry, output, Optional.empty());
        var layout = HostOutputLayout.excerpt(
                about, log.excerptLines(), log.lineCount(), new MessageSizeLimits(8_000, 2_500, room));
        return Stream.concat(layout.lines().stream(), layout.columns().stream())
                .map(Line::toPlainText)
                .collect(Collectors.joining("\n"));
    }

    private static List<String> toText(List<LogLine> lines) {
        return lines.stream().map(LogLine::text).toList();
    }

    @Test
    void a_good_start_has_its_milestones_in_order_and_not_its_last_lines() {
        var healthy = LogCorpus.read("healthy");
        // There, etcd never says that it is ready, so its last lines are shown too.
        healthy.remove("3.4/json");
        healthy.forEach((variant, lines) -> {
            var log = new ArrayList<>(toText(lines));
            log.addFirst("Starting etcd2.service - etcd2...");
            log.add("Started etcd2.service - etcd2.");

            assertThat(excerpt(log, 5_200))
                    .as(variant)
                    .containsSubsequence("milestones:", "| Starting etcd2", "ready to serve", "| Started etcd2")
                    .doesNotContain(NOISE.getFirst(), "in the file");
        });
    }

    @Test
    void no_milestone_pushes_out_an_error() {
        var wiped = LogCorpus.read("wiped");
        // There, a line has no level.
        wiped.remove("3.4/journal");
        wiped.forEach((variant, lines) -> {
            var log = new ArrayList<>(IntStream.range(0, 26)
                    .mapToObj(at -> "Starting unit-" + (char) ('a' + at))
                    .toList());
            log.addAll(toText(lines));

            assertThat(excerpt(log, 5_200)).as(variant).containsSubsequence("| Starting unit", "already been boots");
            assertThat(excerpt(log, 280)).as(variant).contains("already been boots");
        });
    }

    @Test
    void a_start_that_hangs_without_an_error_has_its_last_lines_too() {
        assertThat(excerpt(List.of("Starting etcd2.service - etcd2..."), 5_200))
                .containsSubsequence(
                        "61 lines. Here are the milestones and last lines:", "| Starting", NOISE.getFirst());
    }
}
