package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.Samples;
import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.Story;
import dev.quorate.core.delivery.VirtualDispatcher;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A picture is drawn from the whole record of its run, and with a hundred runs that end at once each waits for
/// minutes until its chat takes it.
final class QuorumPictureSenderTest {
    @Test
    void a_picture_is_drawn_once_however_often_the_chat_puts_it_off() {
        assertThat(readsWhenPutOff(7)).isEqualTo(readsWhenPutOff(0)).isPositive();
    }

    /// All channels share one budget for lookups.
    @Test
    void a_picture_that_the_chat_puts_off_is_looked_for_there_once() {
        var post = new VirtualDispatcher();
        var story = Story.of(post, 1);
        record(post.auditRecord, story);
        var looks = new int[1];
        var uploads = new int[1];
        post.chat.script(method -> {
            looks[0] += method.equals("look") ? 1 : 0;
            return method.equals("upload") && ++uploads[0] <= 7 ? Fate.TOO_FAST : Fate.WELL;
        });
        story.changed(2_000, RunState.DONE, "done");
        post.run(Duration.ofHours(1));
        assertThat(uploads[0]).isEqualTo(8);
        assertThat(looks[0]).isEqualTo(1);
    }

    @Test
    void the_summary_of_a_quick_run_comes_after_its_excerpt_and_before_the_files() {
        var post = new VirtualDispatcher();
        quickRun(post);
        post.run(Duration.ofMinutes(5));
        assertThat(texts(post)).endsWith("excerpt of step 1, 1 lines", "line done", "file run-1-1.log", "picture");
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_FAST", "UNREACHED", "BROKEN_BEFORE"})
    void the_summary_does_not_wait_for_a_chat_that_takes_no_files(Fate upload) {
        var post = new VirtualDispatcher();
        quickRun(post);
        post.chat.script(method -> method.equals("upload") ? upload : Fate.WELL);
        post.run(Duration.ofSeconds(3));
        assertThat(texts(post)).endsWith("line done");

        post.chat.script(_ -> Fate.WELL);
        post.run(Duration.ofMinutes(5));
        assertThat(texts(post)).endsWith("line done", "file run-1-1.log", "picture");
    }

    @ParameterizedTest
    @ValueSource(ints = {14, 60, 600})
    void after_an_outage_the_gap_is_explained_once_and_only_files_follow_the_result(int seconds) {
        var post = new VirtualDispatcher();
        quickRun(post);
        var from = post.clock.now().plusMillis(900);
        post.chat.script(_ -> post.clock.now().isAfter(from) && post.clock.now().isBefore(from.plusSeconds(seconds))
                ? Fate.UNREACHED
                : Fate.WELL);

        post.run(Duration.ofMinutes(20));

        assertThat(texts(post).stream().dropWhile(text -> !text.equals("line done")))
                .map(text -> text.split(" ", -1)[0])
                .containsExactly("line", "file", "picture");
        assertThat(texts(post))
                .filteredOn(text -> text.startsWith("I could not reach Chat"))
                .hasSize(1);
    }

    @Test
    void a_crash_after_the_picture_doubles_nothing() {
        var post = new VirtualDispatcher();
        quickRun(post);
        var uploads = new int[1];
        post.chat.script(method -> method.equals("upload") && ++uploads[0] == 2 ? Fate.CRASH_AFTER : Fate.WELL);
        post.run(Duration.ofMinutes(5));
        assertThat(post.crashes()).isEqualTo(1);
        assertThat(texts(post)).containsOnlyOnce("picture", "line done");
    }

    private static void quickRun(VirtualDispatcher post) {
        var story = Story.of(post, 1);
        record(post.auditRecord, story);
        story.card(0, RunState.RUNNING, "c0");
        story.heard(1_000, 1, "journal 1");
        story.changed(1_000, RunState.DONE, "line done");
    }

    private static List<String> texts(VirtualDispatcher post) {
        return post.chat.standing().stream()
                .map(message -> message.text().endsWith(".png") ? "picture" : message.text())
                .toList();
    }

    private static int readsWhenPutOff(int times) {
        var memory = new MemoryAuditRecord().toStore();
        var journal = new CountingJournal(memory.auditRecord());
        var post = new VirtualDispatcher(Store.of(journal, memory.outbox(), memory.inbox()));
        var story = Story.of(post, 1);
        record(journal, story);
        var uploads = new int[1];
        post.chat.script(method -> method.equals("upload") && ++uploads[0] <= times ? Fate.TOO_FAST : Fate.WELL);
        story.card(0, RunState.WAITING, "c0");
        story.changed(1_000, RunState.RUNNING, "approved");
        story.changed(2_000, RunState.DONE, "done");
        story.card(2_000, RunState.DONE, "c1");
        post.run(Duration.ofHours(1));
        assertThat(uploads[0]).isEqualTo(times + 1);
        assertThat(post.chat.standing()).anyMatch(message -> message.text().endsWith(".png"));
        return journal.reads;
    }

    private static void record(AuditRecord auditRecord, Story story) {
        var request = Samples.request();
        var yes = new Vote.Yes(
                "bob", "chat:U000000BOB", request.digest(), Samples.AT, Optional.empty(), Optional.empty());
        var events = List.of(
                new RunEvent.Proposed(request, story.place(), List.of()),
                new RunEvent.Voted(yes, Optional.empty()),
                new RunEvent.Permitted(List.of("bob")),
                new RunEvent.Closed(RunState.FAILED, "given up"));
        for (var after = 0; after < events.size(); after++) {
            auditRecord.append(story.run(), after, Samples.AT, events.get(after), _ -> List.of());
        }
    }

    private static final class CountingJournal implements AuditRecord {
        private final AuditRecord auditRecord;
        private int reads;

        CountingJournal(AuditRecord auditRecord) {
            this.auditRecord = auditRecord;
        }

        @Override
        public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory entries) {
            return auditRecord.append(run, after, at, event, entries);
        }

        @Override
        public List<RunEntry> entries(RunId run) {
            reads++;
            return auditRecord.entries(run);
        }

        @Override
        public List<RunId> runs() {
            return auditRecord.runs();
        }

        @Override
        public List<RunId> runs(ClusterName cluster) {
            return auditRecord.runs(cluster);
        }

        @Override
        public List<RunId> openRuns() {
            return auditRecord.openRuns();
        }
    }
}
