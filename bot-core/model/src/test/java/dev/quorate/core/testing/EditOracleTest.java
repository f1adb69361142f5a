package dev.quorate.core.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EditOracleTest {
    private static final String ALARM = """
        prod is degraded: 2 of 3 members are up. One more failure stops it.
        etcd is down on 10.0.1.2 because its data is gone.
        replace member 10.0.1.2 <@U0ALICE> @bob
        """;

    private static final String WAITING = """
        Replace member 10.0.1.2 in prod
        Needs 1 approval from etcd-oncall (not alice), until 02:26:40 UTC
        Why: Its data is gone. alice asked for this plan. To approve it, you must give a reason.
        Risk: The cluster keeps its data. Step 3 cannot be undone.
        Now: 2 of 3 members up, can lose 0
        After: 3 of 3 members up, can lose 1
        Take out: 1-2 Stop etcd on 10.0.1.2 and 10.0.1.3 · 3 Remove the member (no way back)
        Rejoin 10.0.1.2: 4 Start · 5 Promote
        Reply with approve fac1c27a or deny fac1c27a because ...
        Plan fac1c27a, made at 02:11:40 UTC. Run 1-fac1c27a. Instead of clicking, mention me and type: approve it.
        """;

    private static final String RUNNING = """
        Running step 2 of 5: replace member 10.0.1.2 in prod
        🟩⬜⬜⬜⬜ Phase 1 of 2: Take out
        Now: 1 of 3 members up
        Latest: 02:13:15 UTC etcd has stopped
        Why: Its data is gone. alice asked for this plan.
        Risk: The cluster keeps its data. Step 3 cannot be undone.
        Planned: 3 of 3 members up, can lose 1
        Approved: bob at 02:12:40 UTC
        Take out: 1 Stop etcd on 10.0.1.2 ✅ · 2 Stop etcd on 10.0.1.3 (now) · 3 Remove the member (no way back)
        Rejoin 10.0.1.2: 4 Start · 5 Promote
        Reply with stop fac1c27a
        Plan fac1c27a, made at 02:11:40 UTC. Run 1-fac1c27a.
        """;

    private static final String DONE = """
        Done: replace member 10.0.1.2 in prod
        ✅ All 5 steps are done.
        At the end: 3 of 3 members up
        Why: Its data is gone. alice asked for this plan.
        Risk: The cluster keeps its data. Step 3 cannot be undone.
        Planned: 3 of 3 members up, can lose 1
        Approved: bob at 02:12:40 UTC
        ✅ Take out: 1-2 Stop etcd on 10.0.1.2 and 10.0.1.3 · 3 Remove the member (no way back)
        ✅ Rejoin 10.0.1.2: 4 Start · 5 Promote
        Plan fac1c27a, made at 02:11:40 UTC. Run 1-fac1c27a.
        """;

    private static final String JOURNAL = "Journal of etcd.service on 10.0.1.2, step 8 of plan fac1c27a: ";

    private final ViolationLog log = new ViolationLog();
    private final EditOracle oracle = new EditOracle(log);

    private List<String> violationsOf(String... versions) {
        for (var next = 1; next < versions.length; next++) {
            oracle.check("m1", versions[next - 1], versions[next]);
        }
        return log.lines().stream()
                .map(line -> line.substring(0, line.indexOf("The message now reads")))
                .toList();
    }

    @Test
    void an_alarm_that_is_only_called_out_of_date_has_lost_its_facts() {
        var outdated = """
            This message is out of date. See my newer message below.
            The problem began at 20:37:46 UTC. I reported: "etcd is down on 10.0.1.2 because its data is gone."
            """;

        assertThat(violationsOf(ALARM, outdated))
                .singleElement()
                .asString()
                .contains("2 of 3 members are up", "replace member 10.0.1.2", "<@U0ALICE>", "@bob")
                .doesNotContain("its data is gone");
    }

    @Test
    void a_card_that_only_counts_its_steps_has_lost_them() {
        var counted = """
            Done: replace member 10.0.1.2 in prod
            ✅ All 15 steps are done.
            At the end: 3 of 3 members up, can lose 1
            Why: alice asked for this plan.
            Approved: bob at 02:12:40 UTC
            Plan fac1c27a, made at 02:11:40 UTC. Run 1-fac1c27a.
            """;

        assertThat(violationsOf(WAITING, counted))
                .singleElement()
                .asString()
                .contains("Its data is gone", "Step 3 cannot be undone", "3 Remove the member", "5 Promote");
    }

    @Test
    void the_state_on_top_of_an_alarm_may_change() {
        assertThat(violationsOf(
                        ALARM + "To say ack, click :eyes: below.",
                        "03:02:00 UTC " + ALARM.lines().findFirst().orElseThrow() + "\nalice is working on it.\n"
                                + ALARM,
                        "Resolved at 03:14:00 UTC.\n" + ALARM))
                .isEmpty();
    }

    @Test
    void a_rehearsal_keeps_its_label_above_the_state() {
        var label = "Rehearsal: nothing real is changed.\n";

        assertThat(violationsOf(label + ALARM, label + "Now: worse.\n" + ALARM, "Resolved.\n" + ALARM))
                .containsExactly("an edit of m1 loses [" + label.strip() + "]. ");
    }

    @Test
    void a_line_that_an_edit_added_below_must_stay() {
        assertThat(violationsOf(ALARM, ALARM + "Its disk is full.", ALARM))
                .singleElement()
                .asString()
                .contains("Its disk is full.");
    }

    @ParameterizedTest
    @ValueSource(strings = {" <@U0ALICE>", " @bob", " One more failure stops it.", "prod is degraded: "})
    void a_later_edit_of_an_alarm_may_drop_nothing_of_its_first_version(String fact) {
        assertThat(violationsOf(ALARM, "Now: worse.\n" + ALARM, "Resolved.\n" + ALARM.replace(fact, "")))
                .singleElement()
                .asString()
                .contains(fact.strip());
    }

    @Test
    void a_longer_address_is_another_fact() {
        assertThat(violationsOf(ALARM, ALARM.replace("member 10.0.1.2", "member 10.0.1.20")))
                .hasSize(1);
    }

    @Test
    void a_card_may_change_its_state_its_labels_and_the_marks_on_its_steps() {
        var withSharedEntry = DONE.replace("and 10.0.1.3", "and 10.0.1.3 (1 done; 2 now)");

        assertThat(violationsOf(WAITING, RUNNING, withSharedEntry, DONE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Approved: bob at 02:12:40 UTC\n",
                "The cluster keeps its data. ",
                " and 10.0.1.3",
                " (no way back)",
                " · 5 Promote",
                " in prod",
                " Run 1-fac1c27a."
            })
    void a_card_may_drop_nothing_else(String fact) {
        assertThat(violationsOf(RUNNING, DONE.replace(fact, ""))).hasSize(1);
    }

    @Test
    void a_live_journal_may_be_replaced_but_not_its_excerpt() {
        assertThat(violationsOf(
                        JOURNAL + "the last 1 of 1 lines.\n| starting",
                        JOURNAL + "the last 1 of 9 lines.\n| publishing",
                        JOURNAL + "12 lines.\n| ready to serve",
                        JOURNAL + "12 lines."))
                .singleElement()
                .asString()
                .contains("ready to serve");
    }

    @Test
    void an_exemption_holds_for_one_message() {
        oracle.exempt("m2");
        oracle.check("m2", "one", "two");

        assertThat(violationsOf("three", "four")).singleElement().asString().contains("three");
    }
}
