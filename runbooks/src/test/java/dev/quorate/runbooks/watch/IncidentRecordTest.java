package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.Notice;
import dev.quorate.runbooks.stage.Golden;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What the record keeps of an incident, and what outlives a restart.
final class IncidentRecordTest {
    private static final ClusterName PROD = new ClusterName("prod");

    @AutoClose
    private final WatchingBot bot = new WatchingBot(true, "prod");

    IncidentRecordTest() throws InterruptedException {}

    private List<Incident> recorded() {
        var incidents = bot.journal.toStore().incidents();
        return incidents.all().reversed().stream()
                .map(id -> new Incident(incidents.entries(id)))
                .toList();
    }

    private List<String> events() {
        assertThat(recorded()).hasSize(1);
        return recorded().getFirst().entries().stream()
                .map(entry -> entry.event().getClass().getSimpleName())
                .toList();
    }

    @Test
    void history_and_brief_tell_cause_start_owner_plans_and_end() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(20);
        var _ = bot.reply("alice", "ack");
        var denied = ((Notice.CardShown) bot.reply("alice", "save snapshot")).card();
        var _ = bot.reply("bob", "deny " + denied.request().digest().brief() + " because the plan has one");
        bot.restarts();
        bot.seconds(60);
        bot.runs("replace member 10.0.1.2");
        bot.seconds(30);

        var brief = bot.reply("dave", "brief " + recorded().getFirst().id().shortId());
        var told = String.join(
                "\n\n", bot.message().text(), bot.reply("dave", "history").text(), brief.text());
        Golden.matches("incident-history", told.replaceAll("\\b[0-9a-f]{8}\\b", "ID") + "\n");
    }

    @Test
    void a_plan_that_was_waiting_before_the_fault_belongs_to_the_incident() throws InterruptedException {
        var card = ((Notice.CardShown) bot.reply("alice", "restart member 10.0.1.1")).card();
        bot.cluster().kill(2);
        bot.seconds(60);
        assertThat(recorded().getFirst().requestedPlans())
                .extracting(IncidentEvent.PlanAsked::run)
                .containsExactly(card.run());
    }

    @Test
    void an_incident_is_named_after_its_worst_moment() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(60);
        bot.cluster().revive(3);
        bot.seconds(60);
        assertThat(recorded())
                .singleElement()
                .extracting(Incident::title)
                .asString()
                .contains("without quorum");
    }

    @Test
    void a_fault_that_soon_returns_is_the_same_incident_also_for_the_next_bot() throws InterruptedException {
        for (var time = 0; time < 2; time++) {
            bot.cluster().kill(2);
            bot.seconds(30);
            bot.cluster().revive(2);
            bot.seconds(60);
            bot.restarts();
        }
        assertThat(events())
                .containsExactly(
                        "Opened", "Diagnosed", "Assessed", "Called", "Closed", "Returned", "Assessed", "Closed");
    }

    @Test
    void a_store_that_fails_delays_the_record_and_neither_the_call_nor_the_page() throws InterruptedException {
        bot.disk.breakDown();
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.pager.firing()).hasSize(1);
        bot.cluster().revive(2);
        bot.seconds(30);
        assertThat(recorded()).isEmpty();

        bot.disk.repair();
        bot.seconds(10);
        assertThat(events()).containsExactly("Opened", "Diagnosed", "Assessed", "Called", "Closed");
    }

    @Test
    void an_incident_whose_end_was_not_stored_is_ended_by_the_next_bot() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        // The notes of the messages are lost too, so that only the record knows of the incident.
        bot.journal.toStore().outbox().markDelivered("watch", List.of(), Map.of("told/prod", ""));
        bot.cluster().revive(2);
        bot.restarts();
        bot.seconds(10);
        assertThat(events()).endsWith("Continued", "Closed");
        assertThat(bot.pager.firing()).isEmpty();
    }

    @Test
    void the_last_hour_outlives_a_restart() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.2");
        bot.passes(Duration.ofMinutes(40));
        bot.cluster().kill(3);
        // Long enough for a reading that only the bot's last write stores.
        bot.seconds(50);
        var before = bot.watch().past(PROD);
        assertThat(before.events()).hasSize(1);

        bot.restarts();
        bot.seconds(10);
        var after = bot.watch().past(PROD);
        assertThat(after.events()).isEqualTo(before.events());
        assertThat(before.members()).hasSize(3).allSatisfy((host, course) -> {
            assertThat(course.recent()).hasSizeGreaterThan(70);
            assertThat(after.members()).hasEntrySatisfying(host, now -> {
                assertThat(now.recent()).containsAll(course.recent());
                assertThat(now.sizes()).containsAll(course.sizes());
            });
        });
        assertThat(bot.reply("alice", "diagnose").text()).contains("10.0.1.3 stopped answering.");
    }

    @Test
    void a_crash_loses_no_event_and_at_most_a_minute_of_readings() throws InterruptedException {
        bot.passes(Duration.ofMinutes(10));
        bot.cluster().kill(3);
        bot.seconds(10);
        var before = bot.watch().past(PROD);
        bot.disk.breakDown();
        bot.restartsAfter(bot.disk::repair);
        bot.seconds(10);
        assertThat(bot.watch().past(PROD).events()).isEqualTo(before.events()).isNotEmpty();
        assertThat(bot.watch().past(PROD).members().values())
                .allSatisfy(course -> assertThat(course.recent()).hasSizeGreaterThan(20));
    }

    @Test
    void readings_from_long_ago_do_not_pass_for_the_last_hour() throws InterruptedException {
        bot.passes(Duration.ofMinutes(10));
        bot.restartsAfter(() -> bot.clock.advance(Duration.ofHours(5)));
        bot.seconds(10);
        assertThat(bot.watch().past(PROD).members().values())
                .extracting(Past.Course::recent)
                .allMatch(points -> points.size() == 1);
    }

    @Test
    void a_mass_deletion_is_not_over_after_a_restart() throws InterruptedException {
        bot.cluster().databases().deleteKeys(3);
        bot.passes(Duration.ofMinutes(2));
        var deletion = bot.watch().past(PROD).deletion();
        assertThat(deletion).isPresent();
        bot.restarts();
        bot.passes(Duration.ofMinutes(2));
        assertThat(bot.watch().past(PROD).deletion()).isEqualTo(deletion);
        assertThat(recorded()).singleElement().matches(Incident::isOpen);
    }

    @Test
    void a_stored_history_that_is_damaged_stops_no_call() throws InterruptedException {
        bot.restartsAfter(() ->
                bot.journal.toStore().outbox().markDelivered("watch", List.of(), Map.of("history/prod", "sizes x")));
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.calls()).hasSize(1);
    }
}
