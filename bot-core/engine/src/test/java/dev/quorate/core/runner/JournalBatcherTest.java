package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests how much of a host's log goes to the record, and that the rest goes to the right place.
final class JournalBatcherTest {
    private static final Address HOST = new Address("10.0.1.2");
    private static final int SHARE = 2_000;

    private final Voice voice = new Voice();
    private final Paper paper = new Paper();
    private final JournalBatcher listening = new JournalBatcher(voice, HOST, "etcd2.service", () -> paper);

    @Test
    void what_a_member_says_when_it_starts_goes_to_the_record_alone() {
        say(0, 300);
        assertThat(listening.take()).isEqualTo(new JournalBatcher.Batch(lines(0, 300), Optional.empty()));
        say(300, SHARE);
        assertThat(listening.take()).isEqualTo(new JournalBatcher.Batch(lines(300, SHARE), Optional.empty()));
        assertThat(paper.lines).isEmpty();
    }

    @Test
    void of_a_flood_every_line_is_in_the_record_or_in_the_file_and_none_in_both() {
        say(0, 1_500);
        var first = listening.take();
        say(1_500, 50_000);
        var second = listening.take();
        say(50_000, 50_010);
        var third = listening.takeAll();
        assertThat(first.lines()).isEqualTo(lines(0, 1_500));
        assertThat(second.lines()).isEqualTo(lines(1_500, SHARE));
        assertThat(third.lines()).isEmpty();
        assertThat(paper.lines).isEqualTo(lines(SHARE, 50_010));
        assertThat(second.beyond().orElseThrow().slice().lines()).isEqualTo(48_000);
        assertThat(second.beyond().orElseThrow().last()).isEqualTo(lines(49_980, 50_000));
        assertThat(third.beyond().orElseThrow().slice().lines()).isEqualTo(10);
        assertThat(listening.takeAll().beyond()).isEmpty();
    }

    @Test
    void few_lines_that_are_long_fill_the_share_as_well() {
        var line = "x".repeat(4_000);
        IntStream.range(0, 100).forEach(_ -> voice.line.accept(line));
        var batch = listening.take();
        assertThat(batch.lines()).hasSize(65);
        assertThat(paper.lines).hasSize(35);
        assertThat(batch.beyond().orElseThrow().last())
                .hasSize(20)
                .allMatch(shown -> shown.length() <= 240 && shown.endsWith("[cut]"));
    }

    @Test
    void what_is_missing_in_a_flood_is_told_with_its_count() {
        say(0, SHARE);
        voice.line.accept(OutputGapMarker.of("4711 lines were suppressed"));
        say(SHARE, 3_000);
        var last = listening.take().beyond().orElseThrow().last();
        assertThat(last).hasSize(21).startsWith("[quorate: 4711 lines were suppressed]", "line 2980");
    }

    @Test
    void a_flood_is_told_of_no_faster_than_people_look_and_whole_at_the_end() {
        say(0, 3_000);
        assertThat(listening.take().beyond()).isPresent();
        say(3_000, 3_100);
        assertThat(listening.takeAll().beyond().orElseThrow().slice().lines()).isEqualTo(100);
    }

    @Test
    void what_comes_after_the_end_goes_nowhere() {
        say(0, 3_000);
        listening.close();
        say(3_000, 3_100);
        assertThat(paper.closed).isTrue();
        assertThat(paper.lines).hasSize(1_000);
    }

    /// journald hands new lines to its readers up to 250 ms late, and etcd can be up sooner than that.
    @Test
    void a_short_silence_does_not_end_the_wait_for_the_rest_of_a_start() throws InterruptedException {
        var began = System.nanoTime();
        voice.line.accept("Starting etcd.service - etcd...");
        listening.awaitLastLines();
        assertThat(System.nanoTime() - began).isGreaterThan(250_000_000L);
    }

    private void say(int from, int to) {
        lines(from, to).forEach(voice.line);
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "line " + i).toList();
    }

    private static final class Paper implements HostOutputSpool.OutputFile {
        private final List<String> lines = new ArrayList<>();
        private int cut;
        private boolean closed;

        @Override
        public void add(String line) {
            assertThat(closed).isFalse();
            lines.add(line);
        }

        @Override
        public Slice takeSlice() {
            var slice = new Slice("f.log", cut, lines.size(), lines.size() - (long) cut, 0, "");
            cut = lines.size();
            return slice;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    /// A fake host that only supplies its journal.
    private static final class Voice implements ForwardingHosts {
        private Consumer<String> line = _ -> {};

        @Override
        public JournalTail followJournal(Address host, String unit, Consumer<String> sink) {
            line = sink;
            return JournalTail.NONE;
        }

        @Override
        public HostPort hosts() {
            throw new UnsupportedOperationException("nothing else is asked here");
        }
    }
}
