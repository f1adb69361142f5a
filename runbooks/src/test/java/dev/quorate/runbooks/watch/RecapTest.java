package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.Service;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.postmortem.Postmortem;
import dev.quorate.core.postmortem.TimelineRow;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What the bot says about an incident afterwards: only what its record shows.
final class RecapTest {
    private static final Instant AT = Instant.parse("2026-11-22T02:00:00Z");
    private static final Incident OPENED = Incident.of(
            IncidentId.of(AT, "x"), AT, new IncidentEvent.Opened("prod", "members", List.of("console:ops"), AT));

    @AutoClose
    private final WatchingBot bot = new WatchingBot(true, "prod");

    RecapTest() throws InterruptedException {}

    private String brief() throws InterruptedException {
        return bot.reply(
                        "dave",
                        "brief "
                                + bot.journal
                                        .toStore()
                                        .incidents()
                                        .all()
                                        .getFirst()
                                        .shortId())
                .text();
    }

    private static IncidentEvent.Assessed found(IncidentFault... faults) {
        return new IncidentEvent.Assessed(Service.SERVING, new Quorum(5, 3), List.of(faults), Optional.empty());
    }

    @Test
    void an_outage_ends_with_the_poll_that_saw_the_quorum_and_not_with_the_later_report() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(20);
        bot.cluster().revive(3);
        bot.clock.advance(Duration.ofSeconds(2));
        var back = bot.clock.now();
        bot.watch().runOneRound();
        bot.seconds(20);

        assertThat(brief()).contains("Reads and writes have worked since " + Utc.clock(back));
    }

    @Test
    void a_plan_that_cannot_be_read_may_have_lost_data() {
        var asked = new IncidentEvent.PlanAsked(new RunId("20261122-020100-7f3a91c2"), "7f3a91c2", "recover", "alice");
        var incident = OPENED.append(AT, found()).append(AT, asked).append(AT, new IncidentEvent.Closed(AT, "healthy"));

        assertThat(new IncidentSummary(incident, List.of()).recap().data())
                .first()
                .isEqualTo("The record does not say whether data was lost.");
    }

    @Test
    void a_symptom_gives_way_to_its_cause_and_every_real_cause_is_named() {
        var unknown = new IncidentFault("down-cause-unknown", "node2", IncidentFault.Role.SYMPTOM, "node2 is down.");
        var incident = OPENED.append(AT, found(unknown))
                .append(
                        AT,
                        found(new IncidentFault("data-gone", "node2", IncidentFault.Role.CAUSE, "node2 has no data.")))
                .append(
                        AT,
                        found(new IncidentFault("disk-full", "node3", IncidentFault.Role.CAUSE, "node3 has no space.")))
                .append(
                        AT,
                        found(
                                unknown,
                                new IncidentFault("down-cause-unknown", "node4", IncidentFault.Role.SYMPTOM, "Down.")));

        assertThat(new IncidentSummary(incident, List.of()).recap().causes())
                .containsExactly(
                        "node2 has no data (seen at 02:00:00 UTC).",
                        "node3 has no space (seen at 02:00:00 UTC).",
                        "No cause was found for the fault on node4.");
    }

    @Test
    void an_incident_of_an_earlier_release_gets_its_last_cause_and_no_promise() {
        var incident = OPENED.append(AT, new IncidentEvent.Diagnosed("prod is degraded.", "It is down.", "", ""))
                .append(AT, new IncidentEvent.Diagnosed("prod is degraded.", "Its data is gone.", "", ""))
                .append(AT, new IncidentEvent.Closed(AT, "prod is healthy."));

        assertThat(new IncidentSummary(incident, List.of()).recapLines())
                .contains("Cause: Its data is gone.", "Impact: The watch reported: \"prod is degraded.\"")
                .anyMatch(line -> line.startsWith("Data: The record does not say whether data was lost."));
    }

    @Test
    void an_outage_is_timed_apart_from_the_incident_around_it() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(120);
        bot.cluster().kill(3);
        bot.seconds(60);
        assertThat(brief())
                .contains(" is open.", "Impact: The cluster has no quorum", "does not say whether data was lost");

        bot.cluster().revive(3);
        bot.seconds(120);
        bot.cluster().revive(2);
        bot.seconds(60);

        assertThat(brief())
                .contains("It lasted 5 min", "had no quorum for about ", "No plan changed the cluster.")
                .containsPattern("no quorum for about (50 s|1 min)");
    }

    @Test
    void an_outage_during_an_incident_counts_from_when_it_was_first_seen() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(120);
        var killed = bot.clock.now();
        bot.cluster().kill(3);
        bot.seconds(60);

        var incidents = bot.journal.toStore().incidents();
        var incident = new Incident(incidents.entries(incidents.all().getFirst()));
        var outage = incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .filter(one -> one.event().service() == Service.NO_QUORUM)
                .findFirst()
                .orElseThrow();
        var since = outage.event().since().orElseThrow();
        assertThat(since).isAfterOrEqualTo(killed).isBefore(outage.at());
        assertThat(brief()).contains("This began at about " + Utc.clock(since));
        assertThat(Postmortem.of(new IncidentSummary(incident, List.of())).timeline())
                .filteredOn(row -> row.text().contains("has no quorum"))
                .extracting(TimelineRow::at)
                .containsExactly(since);
    }

    @Test
    void an_outage_never_begins_before_the_state_that_it_ends() {
        var lost = new IncidentEvent.Assessed(Service.NO_QUORUM, new Quorum(0, 0), List.of(), Optional.of(AT));
        var incident =
                OPENED.append(AT, lost).append(AT.plusSeconds(10), found()).append(AT.plusSeconds(30), lost);
        var summary = new IncidentSummary(incident, List.of());

        assertThat(summary.recap().impact().getFirst()).endsWith("This began at about 02:00:10 UTC.");
        assertThat(Postmortem.of(summary).timeline().getLast().at()).isEqualTo(AT.plusSeconds(10));
    }

    @Test
    void every_time_has_its_date_if_an_incident_crosses_midnight() {
        var cause = new IncidentFault("data-gone", "node2", IncidentFault.Role.CAUSE, "node2 has no data.");
        var next = Instant.parse("2026-11-23T00:01:00Z");
        var incident = OPENED.append(
                        AT,
                        new IncidentEvent.Assessed(
                                Service.NO_QUORUM, new Quorum(0, 0), List.of(cause), Optional.empty()))
                .append(AT, new IncidentEvent.Called("m1", Urgency.OUTAGE, List.of("alice")))
                .append(AT, new IncidentEvent.Acknowledged("alice", "unix:alice", ""));
        var summary = new IncidentSummary(incident.append(next, new IncidentEvent.Closed(next, "")), List.of());

        assertThat(TimeFormat.of(incident.listTimes()).format(AT)).isEqualTo("02:00:00 UTC");
        assertThat(TimeFormat.of(incident.listTimes()).format(next)).isEqualTo("2026-11-23 00:01:00 UTC");
        assertThat(List.of(
                                summary.recapLines(),
                                summary.facts(),
                                Postmortem.of(summary).sections())
                        .toString())
                .contains("from 2026-11-22 02:00:00 UTC to 2026-11-23 00:01:00 UTC")
                .doesNotContainPattern("(?<!2026-11-2\\d )\\d\\d:\\d\\d:\\d\\d");
    }

    @Test
    void a_failed_plan_is_not_taken_for_the_repair() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(30);
        bot.runs("replace member 10.0.1.2");
        bot.seconds(30);
        assertThat(brief()).contains(" is over.").doesNotContain("No plan was completed");

        var entries = new ArrayList<>(bot.journal.entries(bot.journal.runs().getFirst()));
        var end = entries.removeLast();
        entries.add(new RunEntry(end.run(), end.sequence(), end.at(), new RunEvent.Closed(RunState.FAILED, "")));
        var runs = List.of(RunRecap.of(entries));

        assertThat(new IncidentSummary(OPENED, runs).recap().repairs()).hasSize(1);
        assertThat(new IncidentSummary(OPENED.append(AT, new IncidentEvent.Closed(AT, "")), runs).recapLines())
                .anyMatch(line -> line.startsWith(
                        "Repair: No plan was completed, and the record does not say what ended the fault. alice"));
    }

    @Test
    void the_old_data_of_a_recovery_is_not_offered_for_deletion() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.cluster().wipeMemberData(3);
        bot.seconds(30);
        bot.runs("recover cluster from 10.0.1.1");
        bot.seconds(30);

        assertThat(brief())
                .contains("had no quorum", "No write that I had seen is missing.", "Do not delete ")
                .doesNotContain("You can delete", "no loss of data");
    }

    @Test
    void a_repair_without_an_incident_has_a_recap_too() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.runs("replace member 10.0.1.2");

        var entries = bot.journal.entries(bot.journal.runs().getFirst());
        assertThat(String.join("\n", RunRecap.linesOf(RunProgress.of(entries), entries)))
                .contains("because its data is gone", "bob approved it", "does not say when the fault began");
    }
}
