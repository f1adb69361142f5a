package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.Sample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What an Outbox promises: outbox entries wait in order until they are delivered, and an event and the outbox entries
/// about it are written together or not at all.
public abstract class OutboxContract {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40.000000001Z");
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Place SLACK = new Place("slack:C024BE91L", "top:1712345678.000100:U1");
    private static final Place DISCORD = new Place("discord:1098765432109876543", "7");
    private static final int HOUR_OF_OUTAGE = Sample.size(10_000, 180_000);
    private static final int PAGE = 500;

    private final EventSamples samples = new EventSamples(20261122);

    /// A store that nobody has written to.
    protected abstract Store store();

    /// The same store after it was closed and opened again.
    protected abstract Store reopened(Store store);

    @Test
    void every_kind_of_notice_comes_back_as_it_was_written_also_after_reopening() {
        var store = store();
        var written = samples.notices().stream()
                .map(notice -> new Outgoing(SLACK, notice))
                .toList();
        store.outbox().put(START, written);
        assertThat(outgoing(store.outbox())).isEqualTo(written);
        assertThat(outgoing(reopened(store).outbox())).isEqualTo(written);
    }

    @Test
    void a_refusal_with_a_code_is_accepted_and_keeps_its_words() {
        var outbox = store().outbox();
        var refusal =
                new Refusal(RefusalCode.NO_QUORUM, "I planned nothing.", "There is no quorum.", "Say `diagnose`.");

        outbox.put(START, List.of(new Outgoing(SLACK, new Notice.Refused(refusal))));

        assertThat(texts(outbox, 0, 10)).containsExactly(refusal.text());
    }

    @Test
    void entries_wait_in_the_order_in_which_they_were_put_and_know_when() {
        var outbox = store().outbox();
        outbox.put(START.plusSeconds(9), List.of(said("one"), said("two")));
        outbox.put(START, List.of(said("three")));
        assertThat(texts(outbox, 0, 10)).containsExactly("one", "two", "three");
        assertThat(outbox.pending("slack", 0, 10))
                .extracting(OutboxEntry::at)
                .containsExactly(START.plusSeconds(9), START.plusSeconds(9), START);
        assertThat(numbers(outbox)).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void a_page_begins_after_a_number_and_is_no_longer_than_asked() {
        var outbox = store().outbox();
        outbox.put(START, List.of(said("one"), said("two"), said("three"), said("four")));
        assertThat(texts(outbox, numbers(outbox).getFirst(), 2)).containsExactly("two", "three");
        assertThat(texts(outbox, numbers(outbox).getLast(), 2)).isEmpty();
    }

    @Test
    void what_was_delivered_waits_no_longer_and_the_rest_does() {
        var outbox = store().outbox();
        outbox.put(START, List.of(said("one"), said("two"), said("three")));
        var numbers = numbers(outbox);
        outbox.markDelivered("slack", List.of(numbers.get(0), numbers.get(2)), Map.of());
        assertThat(texts(outbox, 0, 10)).containsExactly("two");
        outbox.markDelivered("slack", List.of(numbers.get(0)), Map.of());
        assertThat(texts(outbox, 0, 10)).containsExactly("two");
    }

    @Test
    void a_number_is_never_used_again_also_after_everything_was_delivered_and_reopening() {
        var store = store();
        var used = new ArrayList<Long>();
        for (int round = 0; round < 3; round++) {
            store.outbox().put(START, List.of(said("one"), said("two")));
            var numbers = numbers(store.outbox());
            assertThat(numbers).hasSize(2);
            used.addAll(numbers);
            store.outbox().markDelivered("slack", numbers, Map.of());
            store = reopened(store);
        }
        assertThat(used).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void chats_do_not_see_each_other_s_entries_and_metadata() {
        var outbox = store().outbox();
        outbox.put(START, List.of(said("for slack"), new Outgoing(DISCORD, new Notice.Answered("for discord"))));
        var numbers = numbers(outbox);
        outbox.markDelivered("discord", numbers, Map.of("card/1", "discord's"));
        assertThat(texts(outbox, 0, 10)).containsExactly("for slack");
        assertThat(outbox.pending("discord", 0, 10)).hasSize(1);
        outbox.markDelivered("slack", List.of(), Map.of("card/1", "slack's"));
        assertThat(outbox.metadata("discord", "card/1")).contains("discord's");
        assertThat(outbox.metadata("slack", "card/1")).contains("slack's");
    }

    @Test
    void of_one_chat_the_newest_are_kept_in_order_and_of_the_others_all() {
        var store = store();
        store.outbox().put(START, List.of(said("one"), new Outgoing(DISCORD, new Notice.Answered("elsewhere"))));
        store.outbox().put(START, List.of(said("two"), said("three")));
        store.outbox().keepNewest("slack", 3);
        assertThat(texts(store.outbox(), 0, 10)).containsExactly("one", "two", "three");
        store.outbox().keepNewest("slack", 2);
        var later = reopened(store).outbox();
        assertThat(texts(later, 0, 10)).containsExactly("two", "three");
        assertThat(later.pending("discord", 0, 10)).hasSize(1);
        later.put(START, List.of(said("four")));
        assertThat(texts(later, numbers(later).get(1), 10)).containsExactly("four");
        later.keepNewest("slack", 0);
        assertThat(texts(later, 0, 10)).isEmpty();
    }

    @Test
    void a_metadata_value_is_remembered_replaced_and_survives() {
        var store = store();
        assertThat(store.outbox().metadata("slack", "card/1")).isEmpty();
        store.outbox().markDelivered("slack", List.of(), Map.of("card/1", "C1 1.1", "root/1", "C1 1.0"));
        store.outbox().markDelivered("slack", List.of(), Map.of("card/1", "C1 2.2"));
        var later = reopened(store).outbox();
        assertThat(later.metadata("slack", "card/1")).contains("C1 2.2");
        assertThat(later.metadata("slack", "root/1")).contains("C1 1.0");
    }

    @Test
    void an_event_and_its_outbox_entries_are_written_together_in_order_with_the_others() {
        var store = store();
        store.outbox().put(START, List.of(said("before")));
        store.auditRecord().append(RUN, 0, START, samples.proposed(), _ -> List.of(said("the card"), said("its line")));
        store.outbox().put(START, List.of(said("after")));
        var later = reopened(store);
        assertThat(later.auditRecord().entries(RUN)).hasSize(1);
        assertThat(texts(later.outbox(), 0, 10)).containsExactly("before", "the card", "its line", "after");
    }

    @Test
    void the_outbox_entries_of_an_event_that_is_refused_are_not_written() {
        var store = store();
        store.auditRecord().append(RUN, 0, START, samples.proposed());
        assertThatThrownBy(() -> store.auditRecord()
                        .append(RUN, 0, START, samples.proposed(), _ -> List.of(said("that it was proposed twice"))))
                .isInstanceOf(StoreException.class);
        assertThat(store.outbox().pending("slack", 0, 10)).isEmpty();
    }

    @Test
    void an_hour_of_outage_is_read_in_pages() {
        var outbox = store().outbox();
        for (int from = 0; from < HOUR_OF_OUTAGE; from += 10_000) {
            outbox.put(
                    START,
                    IntStream.range(from, from + 10_000)
                            .mapToObj(number -> said("line " + number))
                            .toList());
        }

        var after = 0L;
        var read = 0;
        for (var page = outbox.pending("slack", 0, PAGE);
                !page.isEmpty();
                page = outbox.pending("slack", after, PAGE)) {
            assertThat(page.getFirst().outgoing()).isEqualTo(said("line " + read));
            read += page.size();
            after = page.getLast().number();
        }
        assertThat(read).isEqualTo(HOUR_OF_OUTAGE);
    }

    @Test
    void a_report_and_a_refusal_keep_their_findings() {
        var outbox = store().outbox();
        var report = Reports.quoting("no space left").attaching(new Report.Attachment("a.txt", "All", "text"));
        var sent = List.of(
                new Outgoing(SLACK, new Notice.Reported(report)),
                new Outgoing(
                        SLACK,
                        new Notice.Refused(
                                new Refusal(RefusalCode.UNSPECIFIED, "No.", "Full.", "Free."),
                                Notice.Audience.ROOM,
                                report.findings())));

        outbox.put(START, sent);

        assertThat(outbox.pending("slack", 0, 10))
                .extracting(entry -> entry.outgoing())
                .isEqualTo(sent);
    }

    private static Outgoing said(String text) {
        return new Outgoing(SLACK, new Notice.Answered(text));
    }

    private static List<Outgoing> outgoing(Outbox outbox) {
        return outbox.pending("slack", 0, 1000).stream()
                .map(OutboxEntry::outgoing)
                .toList();
    }

    private static List<String> texts(Outbox outbox, long after, int atMost) {
        return outbox.pending("slack", after, atMost).stream()
                .map(entry -> entry.outgoing().notice().text())
                .toList();
    }

    private static List<Long> numbers(Outbox outbox) {
        return outbox.pending("slack", 0, 1000).stream()
                .map(OutboxEntry::number)
                .toList();
    }
}
