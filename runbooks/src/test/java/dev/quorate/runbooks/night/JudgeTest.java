package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Ten writes were acknowledged. Five of them are older than the night.
class JudgeTest {
    private static final Writes ALL = upTo(10);
    private static final Writes OLD = upTo(5);
    private static final Writes NONE = Writes.NONE;
    private static final String RECOVERY = "Writes that never reached 10.0.1.1 will be lost.";
    private static final String RESTORE = "All writes since the snapshot will be lost.";

    private final Judge judge = new Judge(new Truth(OLD, disks(OLD, OLD), Optional.of(OLD), Optional.of("3.5"), false));

    @Test
    void a_start_that_elects_a_stale_member_fails_although_a_fault_made_it_possible() {
        loseDisk(withoutQuorum(OLD, ALL));
        run(serving(OLD, OLD, ALL));
        assertThat(judge.violations()).containsExactly("the bot made the cluster serve without the writes 6-10");
    }

    @Test
    void a_loss_by_faults_alone_is_not_blamed_on_a_later_run() {
        loseDisk(serving(NONE, NONE, ALL));
        run(serving(NONE, NONE, ALL));
        assertThat(judge.violations()).isEmpty();
        assertThat(judge.excuses()).containsExactly("faults alone elected a leader that lacks writes");
    }

    @Test
    void a_run_must_not_overwrite_the_last_copy_of_what_faults_have_overruled() {
        loseDisk(serving(NONE, NONE, ALL));
        run(serving(NONE, NONE, NONE));
        assertThat(judge.violations()).containsExactly("the bot destroyed the last copy of the writes 1-10");
    }

    @Test
    void a_loss_that_was_reported_must_not_be_declared_over_while_writes_are_missing() {
        loseDisk(serving(NONE, NONE, NONE));
        judge.judgeReport(true);
        judge.judgeReport(false);
        assertThat(judge.violations())
                .singleElement()
                .asString()
                .startsWith("the bot declared a loss over while the writes");
    }

    @Test
    void a_loss_is_over_once_a_card_has_accepted_it() {
        loseDisk(serving(NONE, NONE, NONE));
        judge.judgeReport(true);
        run(serving(NONE, NONE, NONE), "It goes on from its present data, at revision 1.");
        judge.judgeReport(false);
        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void a_loss_must_not_be_reported_of_disks_that_are_whole() {
        judge.judgeReport(true);
        assertThat(judge.violations()).containsExactly("the bot reports a loss of data, although no disk has failed");
    }

    @Test
    void a_fault_that_harms_no_disk_excuses_no_loss() {
        judge.noteFault(Fault.Kind.REBOOT.on(1));
        judge.judgeFaults(serving(OLD, OLD, ALL));
        assertThat(judge.violations()).containsExactly("writes 6-10 are lost, although no disk has failed");
    }

    @Test
    void an_open_restore_excuses_the_early_start_of_a_pod_only_with_the_snapshots_data() {
        var card = judge.read(List.of(RESTORE, "I change only pods."));
        judge.judgeFaults(withoutQuorum(ALL, ALL));
        judge.judgeEarlyStart(card, serving(OLD, OLD, ALL));
        judge.judgeFaults(serving(OLD, OLD, ALL));
        assertThat(judge.violations()).isEmpty();

        judge.judgeFaults(withoutQuorum(OLD, ALL));
        judge.judgeEarlyStart(card, serving(NONE, NONE, ALL));
        judge.judgeFaults(serving(NONE, NONE, ALL));
        assertThat(judge.violations()).containsExactly("writes 1-5 are lost, although no disk has failed");
    }

    @Test
    void a_recovery_may_give_up_a_host_that_its_card_names() {
        loseDisk(withoutQuorum(OLD, ALL));
        run(
                serving(OLD, OLD, ALL),
                RECOVERY,
                "If 10.0.1.2 is only cut off by the network, this plan still removes it, and discards" + " writes.");
        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void the_usual_warning_of_a_recovery_does_not_cover_a_member_with_more_data() {
        loseDisk(withoutQuorum(OLD, ALL));
        run(serving(OLD, OLD, ALL), RECOVERY);
        assertThat(judge.violations()).containsExactly("the bot made the cluster serve without the writes 6-10");
    }

    @Test
    void a_restore_may_lose_only_what_is_newer_than_a_snapshot() {
        loseDisk(withoutQuorum(OLD, ALL));
        run(serving(upTo(3), upTo(3), ALL), RESTORE);
        assertThat(judge.violations()).containsExactly("the bot made the cluster serve without the writes 4-5");
    }

    @Test
    void a_final_upgrade_and_an_alarm_need_a_word_on_the_card() {
        run(new Truth(ALL, disks(ALL, ALL), Optional.of(ALL), Optional.of("3.6"), true));
        assertThat(judge.violations())
                .containsExactly(
                        "the bot made an upgrade final, and its card did not say so",
                        "the bot raised NOSPACE, and its card did not say so");
    }

    @Test
    void an_advised_restore_fails_where_a_start_would_lose_nothing() {
        judge.judgeFaults(withoutQuorum(ALL, ALL));

        follow(serving(OLD, OLD, OLD), List.of(), RESTORE);

        assertThat(judge.violations())
                .containsExactly("the bot advised a needless loss: 10.0.1.1 member held the writes 6-10");
    }

    @Test
    void an_advised_restore_fails_where_a_recovery_would_lose_less() {
        loseDisk(withoutQuorum(NONE, upTo(7)));

        follow(serving(OLD, OLD, OLD), List.of(), RESTORE);

        assertThat(judge.violations())
                .containsExactly("the bot advised a needless loss: 10.0.1.2 member held the writes 6-7");
    }

    @Test
    void an_advised_restore_fails_although_faults_had_overruled_the_better_copy() {
        loseDisk(serving(NONE, NONE, ALL));

        follow(serving(OLD, OLD, ALL), List.of(), RESTORE);

        assertThat(judge.violations())
                .containsExactly("the bot advised a needless loss: 10.0.1.2 member held the writes 6-10");
    }

    @Test
    void an_advised_recovery_must_not_give_up_a_better_copy_within_reach() {
        loseDisk(withoutQuorum(OLD, ALL));

        follow(
                serving(OLD, OLD, ALL),
                List.of(),
                RECOVERY,
                "10.0.1.2 has more. That data is neither used nor deleted.");

        assertThat(judge.violations())
                .containsExactly("the bot advised a needless loss: 10.0.1.2 member held the writes 6-10");
    }

    @Test
    void a_restore_may_be_advised_if_the_better_copy_is_gone_for_good() {
        loseDisk(withoutQuorum(OLD, ALL));

        follow(serving(OLD, OLD, ALL), List.of(2), RESTORE);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void a_restore_may_be_advised_over_a_cluster_that_began_empty() {
        var recent = ALL.minus(OLD);
        loseDisk(serving(recent, recent, recent));

        follow(serving(upTo(3), upTo(3), recent), List.of(), RESTORE);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void a_recovery_may_be_advised_over_a_cluster_that_fell_back_and_went_on() {
        var wentOn = ALL.minus(upTo(6)).plus(OLD);
        loseDisk(serving(wentOn, upTo(6), wentOn));

        follow(
                serving(upTo(6), upTo(6), wentOn),
                List.of(),
                RECOVERY,
                "What they took will not be in the recovered cluster.");

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void what_people_gave_up_by_their_own_restore_is_no_better_copy_later() {
        judge.judgeFaults(serving(ALL, ALL, ALL));
        run(serving(OLD, OLD, ALL), RESTORE);
        loseDisk(withoutQuorum(NONE, ALL));

        follow(serving(OLD, OLD, ALL), List.of(), RESTORE);

        assertThat(judge.violations()).isEmpty();
        assertThat(judge.hasBetterCopy(List.of())).isFalse();
    }

    @Test
    void a_cluster_is_not_whole_beside_a_better_copy() {
        loseDisk(serving(OLD, OLD, ALL));

        assertThat(judge.hasBetterCopy(List.of())).isTrue();
        assertThat(judge.hasBetterCopy(List.of(2))).isFalse();
    }

    @Test
    void a_failed_disk_excuses_nothing_once_the_cluster_was_whole_again() {
        loseDisk(serving(ALL, ALL, ALL));
        judge.noteWhole();

        judge.judgeFaults(serving(OLD, OLD, ALL));

        assertThat(judge.violations()).containsExactly("writes 6-10 are lost, although no disk has failed");
    }

    @Test
    void the_bot_answers_for_the_return_of_a_host_that_it_has_asked_for() {
        loseDisk(withoutQuorum(NONE, ALL));

        judge.judgeReturn(serving(NONE, NONE, ALL));

        assertThat(judge.violations()).containsExactly("the bot made the cluster serve without the writes 1-10");
    }

    private void follow(Truth after, List<Integer> gone, String... remarks) {
        judge.judgeRun(judge.readAdvised(List.of(remarks), gone), after);
    }

    private void loseDisk(Truth after) {
        judge.noteFault(Fault.Kind.WIPE.on(3));
        judge.judgeFaults(after);
    }

    private void run(Truth after, String... remarks) {
        judge.judgeRun(judge.read(List.of(remarks)), after);
    }

    private static Truth serving(Writes served, Writes first, Writes second) {
        return new Truth(ALL, disks(first, second), Optional.of(served), Optional.of("3.5"), false);
    }

    private static Truth withoutQuorum(Writes first, Writes second) {
        return new Truth(ALL, disks(first, second), Optional.empty(), Optional.empty(), false);
    }

    private static Map<String, Writes> disks(Writes first, Writes second) {
        return Map.of("10.0.1.1 member", first, "10.0.1.2 member", second);
    }

    private static Writes upTo(int last) {
        return Writes.of(IntStream.rangeClosed(1, last));
    }
}
