package dev.quorate.deploy.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Sha256;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.SealedEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the export of a run: it matches the store, has no active content, and its JSON can be verified without the
/// store.
final class ExportTest {
    private static final int CASES = 2_000;

    @TempDir
    Path temporary;

    private SqliteAuditRecord journal;

    @BeforeEach
    void a_record() {
        journal = SqliteAuditRecord.open(temporary.resolve("quorate.db"));
        RecordedRun.writeTo(journal);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    @Test
    void every_event_appears_in_every_format() {
        var events = RunHistory.of(journal.entries(RecordedRun.RUN)).eventLines();
        assertThat(events).hasSizeGreaterThan(10);
        assertThat(markdown())
                .containsAll(events.stream().map(line -> "    " + line).toList());
        assertThat(unescaped(html())).containsAll(events);
        events.forEach(line -> assertThat(paper().toJson().toPrettyString()).contains(quoted(line)));
    }

    /// The store keeps the passwords to compare the host with them. So does the one export that carries its hashes.
    @Test
    void passwords_among_a_units_settings_are_in_nothing_that_is_made_to_be_read() {
        var story = RunHistory.of(journal.entries(RecordedRun.RUN));
        assertThat(List.of(story.toLines(), story.toJson(), markdown(), html()))
                .noneMatch(form -> form.toString().contains(RecordedRun.PASSWORD));
        assertThat(json()).contains(RecordedRun.PASSWORD);
    }

    @Test
    void a_person_who_writes_html_or_markdown_is_quoted() {
        var evil = "<script>alert(1)</script> [x](http://e) & \"'";
        journal.append(
                RecordedRun.RUN,
                journal.entries(RecordedRun.RUN).size(),
                RecordedRun.ASKED,
                new RunEvent.VoteRefused("", "console:" + evil, new Refusal(RefusalCode.UNSPECIFIED, "a", "b", "c")));
        assertThat(String.join("\n", html()))
                .doesNotContain("<script>")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt; [x](http://e) &amp; &quot;&#39;");
        assertThat(markdown()).filteredOn(line -> line.contains("script")).allMatch(line -> line.startsWith("    "));
    }

    @Test
    void the_markdown_is_text_and_the_html_needs_no_other_file() {
        assertThat(markdown())
                .noneMatch(line -> line.contains("base64"))
                .contains("- 02:11:51  bob approved plan "
                        + StoredJson.digestOfNew(RecordedRun.PLAN).brief()
                        + ", because \"checked twice\". The run started.");
        assertThat(String.join("\n", html()))
                .contains("--good-tint", "class=\"badge good\"", "class=\"lanes\"", "default-src 'none'")
                .doesNotContain("<script", "<link", "src=", "href=", "url(");
    }

    @Test
    void the_json_is_verified_without_the_store() throws Exception {
        var end = ((RecordVerification.Intact) journal.verify(Optional.empty())).last();
        assertThat(verified(json(), Optional.of(end))).isEqualTo(new RecordVerification.Intact(end));
    }

    @Test
    void a_run_that_this_version_cannot_read_is_verified_as_it_is_stored() throws Exception {
        var end = ((RecordVerification.Intact) journal.verify(Optional.empty())).last();
        var stored = RunExport.unreadableRunToJson(
                journal, RecordedRun.RUN, new AuditRecord.StoreException("this version knows no kind"));
        assertThat(verified(stored.toPrettyString(), Optional.of(end))).isEqualTo(new RecordVerification.Intact(end));
    }

    @Test
    void a_digit_or_a_letter_that_was_changed_in_an_event_is_found() throws Exception {
        var random = new Random(20_261_123);
        var json = json();
        var events = json.indexOf("\"events\"");
        var text = json.indexOf("\"text\" :");
        for (var round = 0; round < CASES; round++) {
            var at = events + 12 + random.nextInt(text - events - 12);
            if (Character.isLetterOrDigit(json.charAt(at))) {
                var changed = json.substring(0, at) + (json.charAt(at) == '7' ? '8' : '7') + json.substring(at + 1);
                assertThat(verified(changed, Optional.empty()))
                        .as("character %d, %s", at, json.substring(Math.max(0, at - 30), at + 1))
                        .isInstanceOf(RecordVerification.Broken.class);
            }
        }
    }

    @Test
    void an_export_without_its_last_event_is_found() throws Exception {
        var json = json();
        var last = json.lastIndexOf("}, {");
        var cut = json.substring(0, last) + json.substring(json.indexOf("} ]", last));
        assertThat(verified(cut, Optional.empty()))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first()).contains("Events are missing after"));
    }

    /// A forger who cuts off the end can rewrite the file's checkpoint, but not the one in the run's last message.
    @Test
    void an_export_whose_end_was_cut_off_together_with_its_checkpoint_is_found_by_the_one_that_was_posted()
            throws Exception {
        var end = ((RecordVerification.Intact) journal.verify(Optional.empty())).last();
        var shorter = new RunExport(
                journal.entries(RecordedRun.RUN),
                journal.listSealedEvents(RecordedRun.RUN).subList(0, (int) end.position() - 1));
        var cut = shorter.toJson().toPrettyString();
        assertThat(verified(cut, Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
        assertThat(verified(cut, Optional.of(end)))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first())
                                .contains("holds no event at " + end.position())
                                .contains("Its end was cut off"));
    }

    /// Where another run's event came in between, the file does not show what preceded the next event.
    @Test
    void an_event_that_was_written_again_before_a_gap_is_found_by_the_checkpoint_that_was_posted() throws Exception {
        var run = new RunId("20261125-021142-0000cccc");
        propose(run);
        propose(new RunId("20261125-021142-0000dddd"));
        journal.append(run, 1, RecordedRun.ASKED, new RunEvent.StopAsked("bob", ""));
        propose(new RunId("20261125-021142-0000eeee"));
        var posted = new AtomicReference<>("");
        journal.append(run, 2, RecordedRun.ASKED, new RunEvent.Closed(RunState.DENIED, "no"), end -> {
            posted.set(end.toShortText());
            return List.of();
        });
        var events = journal.listSealedEvents(run);
        var forged = List.of(events.getFirst(), byAnother(events.get(1)), events.getLast());
        assertThat(verified(stored(run, events), AuditCheckpoint.parse(posted.get())))
                .isInstanceOf(RecordVerification.Intact.class);
        assertThat(verified(stored(run, forged), AuditCheckpoint.parse(posted.get())))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first())
                                .isEqualTo("An event before event 3 does not match the checkpoint."));
    }

    private void propose(RunId run) {
        var request = RecordedRun.request(RecordedRun.PLAN, RecordedRun.ASKED);
        journal.append(
                run, 0, RecordedRun.ASKED, new RunEvent.Proposed(request, new Place("console:ops", "t9"), List.of()));
    }

    private static String stored(RunId run, List<SealedEvent> events) {
        return RunExport.toJson(run, "", RunList.UNREADABLE, events, List.of()).toPrettyString();
    }

    /// Returns the event with another person in it and a matching hash.
    private static SealedEvent byAnother(SealedEvent event) {
        var body = event.body().replace("bob", "eve");
        var head = Sha256.of(String.join(
                "\n",
                String.valueOf(event.position()),
                event.previous(),
                event.run(),
                String.valueOf(event.sequence()),
                event.at(),
                event.kind(),
                body));
        return new SealedEvent(
                event.position(),
                event.previous(),
                event.run(),
                event.sequence(),
                event.at(),
                event.kind(),
                body,
                head);
    }

    @Test
    void events_that_were_exchanged_or_are_another_runs_are_found() throws Exception {
        var json = json();
        var first = json.indexOf("}, {");
        var second = json.indexOf("}, {", first + 1);
        var third = json.indexOf("}, {", second + 1);
        var exchanged = json.substring(0, first)
                + json.substring(second, third)
                + json.substring(first, second)
                + json.substring(third);
        assertThat(verified(exchanged, Optional.empty())).isInstanceOf(RecordVerification.Broken.class);
        var renamed =
                json.replaceFirst("\"run\" : \"" + RecordedRun.RUN + "\"", "\"run\" : \"20261122-021142-00000000\"");
        assertThat(verified(renamed, Optional.empty())).isInstanceOf(RecordVerification.Broken.class);
        assertThat(verified(json + "{}", Optional.empty())).isInstanceOf(RecordVerification.Broken.class);
    }

    @Test
    void what_is_no_export_says_how_to_make_one() throws Exception {
        assertThat(verified("{}", Optional.empty()))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first()).contains("quorate record export RUN --format json"));
        assertThat(verified("{", Optional.empty()))
                .isEqualTo(new RecordVerification.Broken("It is not complete JSON."));
    }

    private RunExport paper() {
        return new RunExport(journal.entries(RecordedRun.RUN), journal.listSealedEvents(RecordedRun.RUN));
    }

    private PostmortemExport postmortem() {
        return PostmortemExport.ofRun(journal.entries(RecordedRun.RUN), PostmortemExport.Source.of(journal));
    }

    private List<String> markdown() {
        return postmortem().toMarkdown(UnaryOperator.identity());
    }

    private List<String> html() {
        return postmortem().toHtml(UnaryOperator.identity());
    }

    private String json() {
        return paper().toJson().toPrettyString();
    }

    private RecordVerification verified(String json, Optional<AuditCheckpoint> witness) throws IOException {
        return ExportVerifier.verify(Files.writeString(temporary.resolve("run.json"), json), witness);
    }

    private static String quoted(String line) {
        return line.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private static List<String> unescaped(List<String> html) {
        return html.stream()
                .map(line -> line.replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&quot;", "\"")
                        .replace("&#39;", "'")
                        .replace("&#x3D;", "=")
                        .replace("&#x60;", "`")
                        .replace("&amp;", "&"))
                .toList();
    }
}
