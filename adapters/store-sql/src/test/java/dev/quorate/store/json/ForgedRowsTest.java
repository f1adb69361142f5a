package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.LeaseCandidate;
import dev.quorate.store.LeaseTiming;
import dev.quorate.store.Postgres;
import dev.quorate.store.PostgresqlAddress;
import dev.quorate.store.PostgresqlAuditRecord;
import dev.quorate.store.SettableMonotonicClock;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.SealedEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The owner of a shared database's tables cannot act in anybody's name without the key.
@ExtendWith(Postgres.Shared.class)
@Tag("programs")
@Tag("slow")
final class ForgedRowsTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Instant NOW = Instant.parse("2026-11-22T02:11:40Z");
    private static final String FORGED = "was not written by a bot";

    @TempDir
    Path folder;

    private Postgres postgres;
    private PostgresqlAddress address;
    private LeaseCandidate ada;
    private LeaseCandidate bob;
    private PostgresqlAuditRecord leading;

    @BeforeEach
    void begin(Postgres server) {
        postgres = server;
        address = server.database();
        ada = standby("ada", "a key that both of them have in common");
        bob = standby("bob", "a key that both of them have in common");
        leading = ada.tryAcquireLease().orElseThrow();
        leading.append(RUN, 0, NOW, new EventSamples(1).proposed());
    }

    @AfterEach
    void close() {
        ada.close();
        bob.close();
    }

    private LeaseCandidate standby(String name, String secret) {
        var key = new SharedSigningKey(secret, folder.resolve(name + ".signed"));
        var leaseTiming = LeaseTiming.of(Duration.ofSeconds(15));
        return LeaseCandidate.connect(address, Postgres.PASSWORD, key, name, leaseTiming, new SettableMonotonicClock());
    }

    @Test
    void a_row_in_the_table_of_deliveries_counts_as_nobodys_vote_and_is_told_once() {
        sql("""
            insert into delivery (chat, id, number, kept_millis, stage, account_chat, account_id, room, thread, manner,
                said)
            values ('console', 'x', 999, 1795313500000, 'kept', 'unix', 'bob', 'console:ops', 'x', 'addressed',
                'approve 7f3a')\
            """);
        assertThat(leading.inbox().unclaimed()).isEmpty();
        assertThat(leading.reportForgedMessages())
                .singleElement()
                .asString()
                .contains("unix:bob")
                .contains(FORGED);
        assertThat(leading.inbox().unclaimed()).isEmpty();
        assertThat(leading.inbox().unfinished(NOW)).isEmpty();
        assertThat(leading.reportForgedMessages()).isEmpty();
    }

    @Test
    void what_another_bot_kept_counts_and_a_copy_of_it_under_another_id_does_not() {
        bob.store().inbox().add(approval("Ev1"), NOW);
        sql("""
            insert into delivery select chat, 'Ev2', number + 1, kept_millis, stage, account_chat, account_id, room, thread,
                manner, said, mac from delivery\
            """);
        assertThat(leading.inbox().unclaimed()).containsExactly(approval("Ev1"));
    }

    @Test
    void a_changed_word_or_account_does_not_count() {
        bob.store().inbox().add(approval("Ev1"), NOW);
        sql("update delivery set account_id = 'U0CAROL'");
        assertThat(leading.inbox().unclaimed()).isEmpty();
        assertThat(leading.inbox().claim(approval("Ev1"))).isFalse();
    }

    @Test
    void a_row_that_is_put_back_has_no_second_effect() {
        bob.store().inbox().add(approval("Ev1"), NOW);
        assertThat(leading.inbox().claim(approval("Ev1"))).isTrue();
        leading.append(RUN, 1, NOW, new RunEvent.StopAsked("bob", ""));
        leading.inbox().markDone(approval("Ev1"));
        sql("update delivery set stage = 'kept'");
        assertThat(leading.inbox().unclaimed()).isEmpty();
        assertThat(leading.inbox().claim(approval("Ev1"))).isFalse();
        leading.releaseLease();
        var next = bob.tryAcquireLease().orElseThrow();
        assertThat(next.inbox().unfinished(NOW))
                .singleElement()
                .satisfies(unfinishedMessage ->
                        assertThat(unfinishedMessage.begun()).isTrue());
        assertThat(next.inbox().unclaimed()).isEmpty();
    }

    @Test
    void a_vote_in_the_record_that_no_bot_wrote_is_not_read_and_is_named() {
        forgeVote();
        assertThatThrownBy(() -> leading.entries(RUN))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("event 2 of run " + RUN)
                .hasMessageContaining(FORGED);
        assertThat(leading.verify(Optional.empty()))
                .isInstanceOfSatisfying(
                        RecordVerification.Broken.class,
                        broken -> assertThat(broken.first())
                                .startsWith("event 2 of run " + RUN + ", position 2 " + FORGED));
        assertThat(leading.findForgedEvent())
                .hasValueSatisfying(told -> assertThat(told).contains("event 2 of run " + RUN));
        assertThat(leading.findForgedEvent()).isEmpty();
        assertThatThrownBy(() -> leading.append(new RunId("other"), 0, NOW, new EventSamples(2).proposed()))
                .hasMessageContaining("nothing is written after it");
    }

    /// Forges a vote with the hashes that a bot would have written; they need no key.
    private void forgeVote() {
        var vote = new RunEvent.Voted(
                new Vote.No(
                        "bob",
                        "unix:bob",
                        new EventSamples(1).proposed().request().digest(),
                        NOW,
                        "no"),
                Optional.empty());
        var body = new EventCodec().write(RUN, 2, vote);
        var last = leading.listSealedEvents(RUN).getLast();
        var head = SealedEvent.computeChainHash(2, last.head(), RUN.value(), 2, NOW.toString(), "voted", body);
        sql("insert into run_event values ('" + RUN + "', 2, '" + NOW + "', 'voted', '" + body.replace("'", "''")
                + "')");
        sql("insert into seal (position, run_id, sequence, head) values (2, '" + RUN + "', 2, '" + head + "')");
    }

    @Test
    void what_a_chat_is_told_comes_from_a_bot() {
        var place = new Place("slack:C024BE91L", "");
        leading.outbox().put(NOW, List.of(new Outgoing(place, new Notice.Answered("harmless"))));
        leading.outbox().markDelivered("slack", List.of(), Map.of("card", "17"));
        assertThat(leading.outbox().metadata("slack", "card")).contains("17");
        sql("update letter set body = replace(body, 'harmless', 'approve this')");
        sql("update memo set word = '18'");
        assertThat(leading.outbox().pending("slack", 0, 1))
                .singleElement()
                .satisfies(outboxEntry -> assertThat(
                                outboxEntry.outgoing().notice().text())
                        .contains(FORGED)
                        .doesNotContain("approve this"));
        assertThat(leading.outbox().metadata("slack", "card")).isEmpty();
    }

    @Test
    void a_database_whose_signatures_were_taken_out_is_not_taken_for_an_older_one() {
        leading.releaseLease();
        sql("delete from signing");
        sql("update seal set mac = ''");
        assertThatThrownBy(() -> ada.tryAcquireLease())
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("was signed and is not any more")
                .hasMessageContaining("remove " + folder.resolve("ada.signed"));
        assertThatThrownBy(() -> bob.tryAcquireLease())
                .as("a standby that has never been active")
                .hasMessageContaining("was signed and is not any more");
        assertThatThrownBy(() -> standby("new", "a key that both of them have in common"))
                .as("a bot on a new machine")
                .hasMessageContaining("is not signed");
    }

    @Test
    void emptying_the_record_gets_no_forged_message_signed() {
        bob.store().inbox().add(approval("Ev1"), NOW);
        leading.releaseLease();
        sql("set session_replication_role = replica; delete from signing; delete from seal; delete from run_event;"
                + " delete from run; update delivery set account_id = 'U0CAROL'; reset session_replication_role");
        assertThat(bob.tryAcquireLease().orElseThrow().inbox().unclaimed()).isEmpty();
    }

    @Test
    void a_bot_with_another_key_is_told_what_to_write() {
        assertThatThrownBy(() -> standby("eve", "a key that nobody else has, and long enough"))
                .hasMessageContaining("signed with another key")
                .hasMessageContaining("store-key-file");
    }

    private static IncomingMessage approval(String id) {
        return new IncomingMessage(
                People.Account.ofId("slack", "U024BE7LH"),
                new Place("slack:C024BE91L", "1712345678.000100"),
                "approve 7f3a",
                IncomingMessage.Addressing.ADDRESSED,
                Optional.of(id));
    }

    private void sql(String statement) {
        postgres.sql(address.database(), statement);
    }
}
