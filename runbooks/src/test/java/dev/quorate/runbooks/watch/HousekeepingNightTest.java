package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.detect.DeclaredCodes;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An outage while something lesser lasts: a missing test, a failing off-site copy, or a warning.
final class HousekeepingNightTest {
    private static final ChangeLogState UNTESTED = new ChangeLogState(
            true,
            List.of(),
            List.of(),
            Map.of(ChangeLogState.Fault.REPLAY_TEST, "I lack etcd or etcdctl 3.5 for a restore test"),
            List.of(),
            Optional.empty());

    @AutoClose
    private final WatchingBot bot = new WatchingBot(true, "prod");

    HousekeepingNightTest() throws InterruptedException {}

    @Test
    void all_housekeeping_is_a_note() {
        assertThat(DeclaredCodes.list().stream().filter(Code::isHousekeeping))
                .hasSize(5)
                .allMatch(code -> code.severity() == Severity.NOTE);
    }

    @Test
    void a_missing_test_is_shown_on_request_and_has_no_part_in_the_night() throws InterruptedException {
        bot.backups = SnapshotScheduleState.UNKNOWN
                .withFaults(Map.of(SnapshotScheduleState.Fault.RESTORE_TEST, "etcd ran out of memory"))
                .withChangeLog(UNTESTED);
        bot.passes(Duration.ofMinutes(10));

        assertThat(bot.told()).isEmpty();
        assertThat(recorded()).isEmpty();
        assertThat(ask("status")).contains("Nothing is open", "gets no replay test", "get no restore test");
        assertThat(ask("diagnose")).startsWith("prod is healthy: 3 of 3").contains("`drill-with`");
        assertThat(ask("ack")).contains("No incident is open here.");

        playNight();

        assertThat(recorded()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_failing_copy_stays_an_incident_of_its_own(boolean beginsDuringAlarm) throws InterruptedException {
        if (beginsDuringAlarm) {
            bot.cluster().wipeMemberData(2);
            bot.seconds(30);
        }
        failCopies();

        playNight();

        var copies = find("snapshot-not-copied");
        assertThat(copies.isOpen()).isTrue();
        assertThat(copies.requestedPlans()).isEmpty();
        assertThat(copies.lastAcknowledgement()).isEmpty();
        assertThat(bot.told())
                .filteredOn(told -> told.text().contains("cannot copy"))
                .singleElement()
                .satisfies(told -> assertThat(told.text()).startsWith("The backups of prod need attention."));
        assertThat(ask("postmortem " + copies.id().shortId()))
                .startsWith("# Post-mortem: The backups of prod needed attention")
                .doesNotContain("2 of 3", "quorum", "kept working", "No plan has changed");
        assertThat(ask("ack")).contains("3 of 3 members are up", "I cannot copy snapshots of prod");
    }

    /// A member loses its disk, the quorum goes and returns, the bot restarts, and the member is replaced.
    private void playNight() throws InterruptedException {
        bot.cluster().wipeMemberData(2);
        bot.seconds(30);
        assertThat(bot.calls()).singleElement().asString().contains("2 of 3", "its data is gone");
        assertThat(ask("diagnose")).contains("its data is gone").doesNotContain("replay test");

        bot.cluster().kill(3);
        bot.seconds(30);
        assertThat(bot.reply("alice", "ack").text())
                .startsWith("alice is working on it: prod is without quorum")
                .doesNotContain("healthy");
        assertThat(bot.reply("bob", "ack").text())
                .startsWith("bob takes over from alice: prod is without quorum")
                .containsOnlyOnce("bob");

        bot.cluster().revive(3);
        bot.restarts();
        bot.seconds(60);
        bot.runs("replace member 10.0.1.2");
        bot.seconds(30);

        assertThat(bot.told().getLast().text()).startsWith("Resolved. prod is healthy");
        assertThat(bot.told())
                .extracting(Notice.Incident::text)
                .noneMatch(text -> text.contains("another is still open") || text.contains("replay test"))
                .noneMatch(text -> text.contains("2 of 3") && text.contains("cannot copy"));
        assertThat(bot.pager.pages)
                .isNotEmpty()
                .allMatch(page -> "members".equals(page.labels().get("topic")));
        assertThat(find("members").requestedPlans()).hasSize(1);
        assertThat(ask("postmortem"))
                .startsWith("# Post-mortem: prod lost its quorum")
                .doesNotContain("replay test", "cannot copy");
    }

    @Test
    void a_saved_snapshot_belongs_to_the_incident_of_the_backups() throws InterruptedException {
        failCopies();

        var _ = bot.reply("alice", "save snapshot");
        bot.seconds(10);

        assertThat(find("snapshot-not-copied").requestedPlans()).hasSize(1);
    }

    @Test
    void a_copy_that_fails_after_an_outage_does_not_take_its_postmortem() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(30);
        bot.cluster().revive(2);
        bot.seconds(60);

        failCopies();

        assertThat(ask("postmortem")).startsWith("# Post-mortem: prod ran with 2 of 3 members");
    }

    @Test
    void an_older_warning_takes_neither_the_ack_nor_the_plan_of_an_alarm() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.1");
        bot.passes(Duration.ofMinutes(5));
        bot.cluster().wipeMemberData(2);
        bot.seconds(30);

        assertThat(bot.reply("alice", "ack").text()).containsOnlyOnce("alice");
        assertThat(bot.reply("bob", "ack").text()).startsWith("bob takes over from alice: prod is degraded");
        var _ = bot.reply("alice", "replace member 10.0.1.2");
        bot.cluster().kill(3);
        bot.seconds(30);

        var load = find("load");
        assertThat(load.requestedPlans()).isEmpty();
        assertThat(find("members").requestedPlans()).hasSize(1);
        assertThat(ask("ack " + load.id().shortId())).startsWith("dave is working on it: prod is without quorum");
        assertThat(bot.pager.firing())
                .allSatisfy(
                        alert -> assertThat(alert.annotations().get("summary")).contains("(Reported at 2026-"));
    }

    @Test
    void a_reminder_counts_the_members_anew() throws InterruptedException {
        bot.cluster().raise(new Alarm(bot.cluster().memberOn(1), Alarm.Kind.NOSPACE));
        bot.seconds(60);
        bot.cluster().kill(3);
        bot.seconds(270);

        assertThat(bot.reminders()).isNotEmpty().allMatch(text -> !text.contains("3 of 3"));
    }

    @Test
    void the_incident_that_an_earlier_release_has_opened_for_a_missing_test_ends_quietly() throws InterruptedException {
        var topic = "change-log-not-tested";
        var since = bot.clock.now();
        var store = bot.journal.toStore();
        bot.backups = SnapshotScheduleState.UNKNOWN.withChangeLog(UNTESTED);
        bot.restartsAfter(() -> {
            var opened = new IncidentEvent.Opened("prod", topic, List.of("console:ops"), since);
            store.incidents().append(new IncidentEntry(IncidentId.of(since, topic), 1, since, opened));
        });
        bot.seconds(60);

        assertThat(find(topic).isOpen()).isFalse();
        assertThat(bot.chat.told()).isEmpty();
        assertThat(ask("status")).startsWith("Nothing is open");
        assertThat(ask("postmortem")).startsWith("My record has no incident");
    }

    private void failCopies() throws InterruptedException {
        bot.backups = SnapshotScheduleState.UNKNOWN.withFaults(
                Map.of(SnapshotScheduleState.Fault.COPY, "/mnt/backup: it is full"));
        bot.seconds(30);
    }

    private String ask(String words) throws InterruptedException {
        return bot.reply("dave", words).text();
    }

    private List<Incident> recorded() {
        var incidents = bot.journal.toStore().incidents();
        return incidents.all().stream()
                .map(id -> new Incident(incidents.entries(id)))
                .toList();
    }

    private Incident find(String topic) {
        return recorded().stream()
                .filter(incident -> incident.topic().name().equals(topic))
                .findFirst()
                .orElseThrow();
    }
}
