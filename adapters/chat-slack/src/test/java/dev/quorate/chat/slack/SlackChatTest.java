package dev.quorate.chat.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.Samples;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.notice.EventNotices;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The events of a run, as they are told in Slack.
@Tag("slow")
final class SlackChatTest {
    private static final String CHANNEL = "C024BE91L";
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Url VIA = new Url("http", "10.0.1.1", 2379);

    private final Store store = new MemoryAuditRecord().toStore();
    private final List<RunEntry> entries = new ArrayList<>();

    @Test
    void a_run_reads_well_and_slack_has_nothing_to_complain_of() throws Exception {
        var clock = new WallClock();
        try (var slack = FakeSlack.start(clock)) {
            slack.channel(CHANNEL, "U024BE7LH", "U024BE7LJ");

            try (var chat = new SlackChat(
                    settings(slack),
                    new RemoteChat.Dependencies(
                            store,
                            _ -> List.of("U024BE7LH", "U024BE7LJ"),
                            _ -> VIA,
                            clock,
                            Optional.empty(),
                            ChatDecorator.NONE))) {
                chat.start(_ -> {}, SlackMenus.NONE);
                run(chat);
                await();
            }

            var transcript = slack.transcript(CHANNEL);
            assertThat(slack.violations()).isEmpty();
            reads(transcript);
        }
    }

    @Test
    void a_command_is_acknowledged_while_the_store_is_still_busy_with_it() throws Exception {
        var clock = new WallClock();
        var busy = new Semaphore(0);
        try (var slack = FakeSlack.start(clock)) {
            slack.channel(CHANNEL, "U024BE7LH");
            try (var chat = new SlackChat(
                    settings(slack),
                    new RemoteChat.Dependencies(
                            store, _ -> List.of(), _ -> VIA, clock, Optional.empty(), ChatDecorator.NONE))) {
                chat.start(_ -> busy.acquireUninterruptibly(), SlackMenus.NONE);
                Await.until("readiness", () -> chat.receiveFailure().isEmpty());
                LongDeadlines.except(() -> {
                    var command = slack.person("U024BE7LH").commands(CHANNEL, "health");

                    Await.until("the command at the store", busy::hasQueuedThreads);
                    return command.awaitAnswer();
                });
                assertThat(slack.violations()).isEmpty();
            } finally {
                busy.release();
            }
        }
    }

    private static SlackSettings settings(FakeSlack slack) {
        return new SlackSettings(
                slack.apiUrl(),
                new SlackToken(FakeSlack.BOT_TOKEN),
                new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN)),
                DirectNetwork.INSTANCE);
    }

    private static void reads(String transcript) {
        assertThat(transcript)
                .containsSubsequence(
                        "<@U024BE7LJ>",
                        "bob approved",
                        "approved by bob.",
                        "Started: step 1 of 3",
                        "Verified: step 1 of 3",
                        "Started: step 2 of 3",
                        "Verified: step 2 of 3",
                        "Done:")
                .contains("[file plan-", "-step-1-10.0.1.2.log]", ".png]", "| etcd started 39")
                .containsSubsequence("Done:", "<@U024BE7LH>")
                .doesNotContain("etcd started 20\n");
        assertThat(transcript.lines().findFirst().orElseThrow()).containsIgnoringCase("done");
    }

    private void run(SlackChat chat) {
        var plan = Samples.request().plan();
        var now = Instant.now();
        var request = new Request(
                plan,
                StoredJson.digestOfNew(plan),
                Samples.request().rule(),
                now,
                now.plusSeconds(900),
                Origin.UNKNOWN);
        tell(
                chat,
                new RunEvent.Proposed(
                        request,
                        SlackLocation.atTopLevel(CHANNEL, "1712345678.000100", "U024BE7LH")
                                .orElseThrow()
                                .toPlace(),
                        List.of()));
        Await.until(
                "the call for approvers",
                () -> store.outbox().metadata("slack", "called/" + RUN).isPresent());
        tell(
                chat,
                new RunEvent.Voted(
                        new Vote.Yes(
                                "bob",
                                "slack:U024BE7LJ",
                                StoredJson.digestOfNew(plan),
                                Instant.now(),
                                Optional.empty(),
                                Optional.empty()),
                        Optional.empty()));
        tell(chat, new RunEvent.Permitted(List.of("bob")));
        for (var step = 1; step <= 2; step++) {
            var mark = Mark.forward(step);
            tell(chat, new RunEvent.Intended(mark));
            if (step == 1) {
                for (var batch = 0; batch < 4; batch++) {
                    var from = batch * 10;
                    tell(
                            chat,
                            new RunEvent.Heard(
                                    mark,
                                    new Address("10.0.1.2"),
                                    IntStream.range(from, from + 10)
                                            .mapToObj(line -> "etcd started " + line)
                                            .toList()));
                }
            }
            var evidence = new Evidence(Instant.now(), "http://10.0.1.1:2379", Duration.ofMillis(3));
            tell(
                    chat,
                    new RunEvent.Verified(
                            mark, "it is so", evidence, plan.fingerprint(), new Quorum(3, 2), false, Optional.empty()));
        }
        tell(chat, new RunEvent.Closed(RunState.DONE, "member 10.0.1.2 is replaced"));
    }

    private void tell(SlackChat chat, RunEvent event) {
        var now = Instant.now();
        var candidate = new RunEntry(RUN, entries.size() + 1L, now, event);
        entries.add(candidate);
        var progress = RunProgress.of(entries);
        var outgoing = EventNotices.of(event, progress, VIA, AuditCheckpoint.EMPTY).stream()
                .map(notice -> new Outgoing(progress.place(), notice))
                .toList();
        store.auditRecord().append(RUN, entries.size() - 1L, now, event, _ -> outgoing);
        chat.wakeSender();
    }

    private void await() {
        Await.until(
                "everything told",
                () -> store.outbox().pending("slack", 0, 1).isEmpty() && is("picture/" + RUN, "posted"));
    }

    private boolean is(String key, String value) {
        return store.outbox().metadata("slack", key).filter(value::equals).isPresent();
    }
}
