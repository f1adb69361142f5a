package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A host logs more than the record accepts. Outbox entries name slices of a file, and the chat gets all of it.
final class FloodTest {
    private static final String FILE = "run-1-1.log";

    private final MemorySpool spool = new MemorySpool();
    private final VirtualDispatcher post = post(spool);
    private final Story story = Story.of(post, 1);
    private final List<String> written = new ArrayList<>();

    @Test
    void the_file_has_what_outbox_entries_hold_and_what_the_spool_holds_in_order() {
        begun();
        said(lines(0, 50), 0);
        spilled(lines(50, 900), 0);
        spilled(lines(900, 1_500), 0);
        over();
        assertThat(file()).isEqualTo(text(written) + ending(1_500, text(written)));
        assertThat(standing()).anyMatch(text -> text.startsWith("excerpt of step 1, 1500 lines"));
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void a_process_that_ends_in_the_middle_of_it_changes_nothing() {
        begun();
        said(lines(0, 50), 0);
        spilled(lines(50, 900), 0);
        var calls = new int[1];
        post.chat.script(_ -> ++calls[0] % 3 == 0 ? Fate.CRASH_AFTER : Fate.WELL);
        spilled(lines(900, 1_500), 0);
        over();
        assertThat(post.crashes()).isPositive();
        assertThat(file()).isEqualTo(text(written) + ending(1_500, text(written)));
    }

    @Test
    void what_was_not_kept_is_counted() {
        begun();
        said(lines(0, 3), 0);
        spilled(lines(3, 10), 5);
        over();
        var above = text(written) + "# 5 lines were dropped; read the journal on the host\n";
        assertThat(file()).isEqualTo(above + ending(15, above));
    }

    @Test
    void what_is_missing_is_told_in_the_thread_with_its_count() {
        begun();
        said(lines(0, 30), 0);
        said(List.of(OutputGapMarker.of("4711 lines of this unit were suppressed")), 10);
        said(lines(30, 300), 20);
        spilled(lines(300, 900), 12);
        over();
        assertThat(standing())
                .anyMatch(text -> text.startsWith("excerpt of step 1, 913 lines")
                        && text.contains("4711 lines of this unit were suppressed")
                        && text.contains("12 lines were dropped"));
    }

    @Test
    void a_file_that_was_altered_is_told_and_the_rest_is_there() {
        begun();
        said(lines(0, 3), 0);
        spilled(lines(3, 10), 0);
        spool.alter(FILE);
        over();
        assertThat(file())
                .startsWith(
                        text(lines(0, 3)) + "# 7 lines are not here: they are in the file run-1-1.log in the folder "
                                + "host-logs of the bot that received them, or were removed there\n# 10 ");
    }

    @Test
    void a_file_that_is_removed_while_the_chat_is_away_holds_up_nobody() {
        post.chat.script(
                method -> method.equals("upload") && post.clock.now().isBefore(VirtualDispatcher.START.plusSeconds(90))
                        ? Fate.UNREACHED
                        : Fate.WELL);
        begun();
        said(lines(0, 3), 0);
        spilled(lines(3, 10), 0);
        story.step(30_000, 1, Notice.StepState.VERIFIED, "line proven");
        post.run(Duration.ofSeconds(60));
        spool.remove(FILE);
        post.run(Duration.ofMinutes(30));
        assertThat(file()).contains("# 7 lines are not here: ");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void a_chat_that_takes_no_file_so_long_gets_its_beginning_and_its_end() {
        begun();
        said(lines(0, 50), 0);
        spilled(lines(50, 100_000), 0);
        over();
        var lines = file().lines().toList();
        var gap = IntStream.range(0, lines.size())
                .filter(at -> lines.get(at).startsWith("# "))
                .findFirst()
                .orElseThrow();
        var after = lines.size() - gap - 2;
        assertThat(file()).hasSizeBetween(900_000, 1 << 20);
        assertThat(lines.subList(0, gap)).isEqualTo(written.subList(0, gap));
        assertThat(lines.subList(gap + 1, lines.size() - 1)).isEqualTo(written.subList(100_000 - after, 100_000));
        var left = written.subList(gap, 100_000 - after);
        assertThat(lines.get(gap))
                .startsWith("# " + left.size() + " lines are left out here, because Chat limits the size of files; "
                        + "they are in run-1-1.log in the folder host-logs of the bot, and have the SHA-256 ")
                .endsWith(Sha256.of(text(left)));
        assertThat(lines.getLast()).startsWith("# 100000 ");
    }

    @Test
    void in_an_outage_a_flood_is_a_file_of_its_own() {
        post.chat.script(
                _ -> post.clock.now().isBefore(VirtualDispatcher.START.plusSeconds(600)) ? Fate.UNREACHED : Fate.WELL);
        begun();
        said(lines(0, 50), 0);
        spilled(lines(50, 900), 0);
        over();
        assertThat(file()).isEqualTo(text(written) + ending(900, text(written)));
    }

    private static VirtualDispatcher post(MemorySpool spool) {
        var memory = new MemoryAuditRecord().toStore();
        return new VirtualDispatcher(new Store(
                memory.auditRecord(),
                memory.outbox(),
                memory.inbox(),
                Disk.UNLIMITED,
                spool,
                RevisionStore.NONE,
                IncidentRecord.NONE));
    }

    private void begun() {
        story.card(0, RunState.RUNNING, "c0");
        story.step(100, 1, Notice.StepState.STARTED, "line begins");
    }

    private void over() {
        story.step(30_000, 1, Notice.StepState.VERIFIED, "line proven");
        post.run(Duration.ofMinutes(30));
    }

    private void said(List<String> lines, long millis) {
        written.addAll(lines);
        story.heard(200 + millis, 1, lines.toArray(String[]::new));
    }

    private void spilled(List<String> lines, long left) {
        written.addAll(lines);
        var slice = spool.put(FILE, lines, left);
        var last = (Notice.HostLines) Samples.journal(
                story.run(), 1, lines.subList(Math.max(0, lines.size() - 20), lines.size()));
        post.at(Duration.ofSeconds(2L + written.size() / 1_000), story.place(), new Notice.HostSpill(last, slice));
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "etcd says thing " + i).toList();
    }

    private static String text(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }

    private static String ending(int lines, String above) {
        return "# " + lines + " " + Sha256.of(above);
    }

    private List<String> standing() {
        return post.chat.standing().stream().map(ScriptedClient.Standing::text).toList();
    }

    private String file() {
        var files = post.chat.standing().stream()
                .filter(message -> message.text().startsWith("file run-1-1.log"))
                .toList();
        assertThat(files).hasSize(1);
        return files.getFirst().file.orElseThrow();
    }
}
