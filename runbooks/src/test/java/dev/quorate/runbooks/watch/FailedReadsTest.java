package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.text.Utc;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// On a slow machine, reads of a host fail now and then. That is named, and is no new diagnosis.
class FailedReadsTest {
    private static final String HOST = "10.0.1.2";
    private static final String REPLACE = "replace member 10.0.1.2 because it is down";
    private static final HostExam.FileSystem FULL_DISK =
            new HostExam.FileSystem("/", "/dev/vda1", 1L << 30, 0, 0, 0, false, List.of(), 0, Map.of());

    enum Failure {
        FILE_LIST,
        ALL_DIAGNOSTICS,
        LOOK
    }

    private WatchingBot bot;

    @BeforeEach
    void start() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @ParameterizedTest
    @EnumSource
    void the_cause_of_a_wiped_member_stays_with_its_time(Failure failure) throws InterruptedException {
        wipe();
        bot.seconds(20);
        var seenAt = Utc.clock(bot.clock.now());
        assertThat(diagnose().summary()).contains("its data is gone");

        fail(failure);
        for (var round = 0; round < 2; round++) {
            bot.seconds(30);
            var cause = diagnose();
            assertThat(cause.code().id()).isEqualTo("data-wiped");
            assertThat(cause.meaning()).startsWith("I saw this at " + seenAt + ". Just now I could not read ");
        }
    }

    @Test
    void the_card_has_the_known_cause_and_does_not_warn_against_its_repair() throws InterruptedException {
        wipe();
        bot.seconds(20);
        fail(Failure.FILE_LIST);

        var remarks = ((Notice.CardShown) bot.reply("alice", REPLACE))
                .card()
                .plan()
                .remarks()
                .all();

        assertThat(remarks).noneMatch(remark -> remark.kind() == Remark.Kind.MILDER);
        assertThat(remarks)
                .filteredOn(remark -> remark.kind() == Remark.Kind.CAUSE)
                .singleElement()
                .asString()
                .contains("its data is gone. I saw this at ", "could not read the list of data files on " + HOST);
    }

    @Test
    void the_message_of_the_watch_keeps_the_cause_when_it_is_written_again() throws InterruptedException {
        wipe();
        bot.seconds(20);
        fail(Failure.ALL_DIAGNOSTICS);

        bot.cluster().kill(3);
        bot.seconds(30);

        assertThat(bot.messages().getLast().text())
                .contains("etcd is down on " + HOST + " because its data is gone.", "I saw this at ");
    }

    @Test
    void without_a_known_cause_the_read_is_named_and_the_watch_tries_again() throws InterruptedException {
        wipe();
        fail(Failure.FILE_LIST);
        bot.seconds(20);
        assertThat(bot.message().text())
                .contains("could not read the list of data files on " + HOST)
                .doesNotContain("I do not know why", "its data is gone");

        bot.site().hosts().examinesAs = FailedReadsTest::listDatabase;
        bot.passes(Duration.ofMinutes(2));
        assertThat(bot.message().text()).contains("its data is gone").doesNotContain("could not read");

        var visits = bot.site().hosts().visits();
        bot.passes(Duration.ofMinutes(3));
        assertThat(bot.site().hosts().visits()).isEqualTo(visits);
    }

    @Test
    void a_known_fault_of_the_host_still_refuses_the_replacement() throws InterruptedException {
        stopWithFullDisk();
        fail(Failure.ALL_DIAGNOSTICS);

        assertThat(bot.reply("alice", REPLACE))
                .isInstanceOf(Notice.Refused.class)
                .extracting(Notice::text)
                .asString()
                .contains("its disk is full", "I saw this at ");
    }

    @Test
    void a_remembered_look_does_not_stand_in_for_the_one_that_a_plan_needs() throws InterruptedException {
        wipe();
        bot.seconds(20);
        fail(Failure.LOOK);

        assertThat(bot.reply("alice", REPLACE)).isInstanceOf(Notice.Refused.class);
    }

    @Test
    void a_host_that_is_too_slow_for_a_look_is_not_advised_to_be_removed() throws InterruptedException {
        wipe();
        bot.seconds(20);
        fail(Failure.LOOK);

        assertThat(bot.reply("alice", "diagnose").text())
                .contains("its data is gone", "Check its load")
                .doesNotContain("remove member");
    }

    @Test
    void a_read_that_contradicts_the_cause_ends_it_for_good() throws InterruptedException {
        stopWithFullDisk();
        bot.site().hosts().disks.clear();
        assertThat(diagnose().code().id()).isNotEqualTo("disk-full");

        fail(Failure.ALL_DIAGNOSTICS);
        assertThat(diagnose().code().id()).isNotEqualTo("disk-full");
    }

    @Test
    void free_space_that_the_look_shows_ends_a_remembered_full_disk() throws InterruptedException {
        bot.cluster().leaveFree(2, 0);
        stopWithFullDisk();
        fail(Failure.ALL_DIAGNOSTICS);
        assertThat(diagnose().code().id()).isEqualTo("disk-full");

        bot.cluster().leaveFree(2, 1L << 30);
        assertThat(diagnose().code().id()).isNotEqualTo("disk-full");
    }

    @Test
    void a_cause_does_not_outlive_its_incident() throws InterruptedException {
        stopWithFullDisk();
        fail(Failure.ALL_DIAGNOSTICS);
        bot.cluster().revive(2);
        bot.seconds(30);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);

        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.reply("alice", "diagnose").text())
                .contains("could not read etcd's log and files on " + HOST)
                .doesNotContain("its disk is full");
    }

    @Test
    void stored_data_that_could_not_be_read_is_named() throws InterruptedException {
        bot.cluster().kill(2);
        bot.site().hosts().failsToReadWal = true;

        assertThat(bot.reply("alice", "diagnose").text()).contains("could not read the member's data on " + HOST);
    }

    @Test
    void failed_reads_of_healthy_members_are_no_fault() throws InterruptedException {
        fail(Failure.ALL_DIAGNOSTICS);
        bot.passes(Duration.ofMinutes(5));

        assertThat(bot.told()).isEmpty();
        assertThat(bot.reply("alice", "diagnose").text())
                .startsWith("prod is healthy")
                .doesNotContain("could not read");
    }

    private Finding diagnose() throws InterruptedException {
        var answer = bot.reply("alice", "diagnose");
        return ((Notice.Reported) (answer instanceof Notice.Timed timed ? timed.answer() : answer))
                .report()
                .findings()
                .getFirst();
    }

    private void stopWithFullDisk() throws InterruptedException {
        bot.site().hosts().disks.put(HOST, FULL_DISK);
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.message().text()).contains("its disk is full");
    }

    /// As on a real host, the start that fails leaves a new database, so only the list of files shows what is gone.
    private void wipe() {
        bot.cluster().wipeMemberData(2);
        bot.site().hosts().examinesAs = FailedReadsTest::listDatabase;
        bot.site().hosts().viewsAs = onHost(view -> {
            var data = view.data().orElseThrow();
            var begun = HostView.DataDirectory.of(
                            data.path(), true, data.mode(), data.owner(), List.of("member"), Optional.empty())
                    .withTimes(Optional.of(new DataTimes(TestBot.START, Optional.empty())));
            return new HostView.Reached(
                    view.address(), view.evidence(), view.seen().orElseThrow().withDataDirectory(begun));
        });
    }

    private static HostExam listDatabase(HostExam exam) {
        return withFiles(exam, List.of(new HostExam.SizedFile("/var/lib/etcd/member/snap/db", 16_384)));
    }

    private static HostExam withFiles(HostExam exam, List<HostExam.SizedFile> files) {
        return HostExam.ofLog(exam.log())
                .withDisks(exam.disks())
                .withFiles(files)
                .withMemory(exam.memory())
                .withProcess(exam.process());
    }

    private void fail(Failure failure) {
        var hosts = bot.site().hosts();
        switch (failure) {
            case FILE_LIST ->
                hosts.examinesAs = exam -> withFiles(exam, List.of()).lacking(Set.of(HostExam.Part.FILES));
            case ALL_DIAGNOSTICS -> hosts.examinesAs = _ -> HostExam.UNREAD;
            case LOOK ->
                hosts.viewsAs = onHost(view -> new HostView.Unreached(
                        view.address(), view.evidence(), HostView.Obstacle.TIMEOUT, "no answer in 3 s", "Try again."));
        }
    }

    private static UnaryOperator<HostView> onHost(UnaryOperator<HostView> change) {
        return view -> view.address().value().equals(HOST) ? change.apply(view) : view;
    }
}
