package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.rehearsal.SimulatedMachines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// While a copy with more data is known, the advice leads to it, and no lesser copy ends the report.
@Tag("slow")
final class BetterCopyTest {
    private static final String MISSING = "some of its data is missing";
    private static final String HEALTHY = "prod is healthy";
    private static final String ACCEPT = "accept data loss";
    private static final String OLD = "/opt/vectors";
    private static final String NEW = "/root/vectors";

    @AutoClose
    private final WatchingBot bot;

    private final SimulatedMachines machines;
    private final List<Integer> oldWrites = new ArrayList<>();

    BetterCopyTest() throws InterruptedException {
        bot = WatchingBot.withStaticList("prod");
        machines = new SimulatedMachines(bot.cluster(), bot.clock);
        oldWrites.addAll(write(30));
        bot.seconds(10);
    }

    @Test
    void the_earlier_folder_of_a_container_without_a_unit_comes_before_a_lesser_snapshot() throws InterruptedException {
        var snapshot = serveFromOldFolder();
        machines.copyDisks();
        startOnNewFolder(Optional.empty(), true);

        assertThat(ask("diagnose"))
                .contains("now has its data in " + NEW, "The data is still in " + OLD + " on 10.0.1.1 (revision ")
                .doesNotContain(ACCEPT, "from " + snapshot);
        assertThat(preview(ACCEPT).remarkTexts())
                .anyMatch(words -> words.matches(".*" + OLD + " on 10.0.1.1 .* has data.*"));

        showInContainer(OLD, Optional.empty());
        IntStream.of(1, 2, 3).forEach(machines::putOldDiskBack);
        IntStream.of(1, 2, 3).forEach(bot.cluster()::revive);
        bot.seconds(30);
        assertThat(ask("diagnose")).doesNotContain(MISSING, OLD);
    }

    @Test
    void an_earlier_folder_that_cannot_be_read_may_have_the_data() throws InterruptedException {
        var snapshot = serveFromOldFolder();
        startOnNewFolder(Optional.empty(), false);

        assertThat(ask("diagnose")).containsSubsequence("Is the missing data still in " + OLD, "from " + snapshot);
        assertThat(preview(ACCEPT).remarkTexts()).anyMatch(words -> words.contains(OLD + " on 10.0.1.1 may have data"));
    }

    @ParameterizedTest(name = "it exists: {0}")
    @ValueSource(booleans = {false, true})
    void an_earlier_folder_without_data_is_not_advised(boolean exists) throws InterruptedException {
        showInContainer(OLD, Optional.empty());
        ask("health");
        startOnNewFolder(
                Optional.of(HostView.DataDirectory.of(OLD, exists, "", "", List.of(), Optional.empty())), false);

        assertThat(ask("diagnose")).contains(MISSING, ACCEPT).doesNotContain(OLD);
        assertThat(preview(ACCEPT).remarkTexts()).noneMatch(words -> words.contains(OLD));
    }

    @ParameterizedTest(name = "the sides serve together: {0}")
    @ValueSource(booleans = {false, true})
    void a_recovery_from_the_emptied_side_leads_to_the_data_that_it_has_set_aside(boolean together)
            throws InterruptedException {
        machines.cutOff(3);
        bot.seconds(30);
        bot.restartsAfter(() -> {
            comeBackEmpty(1, 2);
            write(60);
        });
        bot.seconds(20);
        if (!together) {
            IntStream.of(1, 2).forEach(bot.cluster()::kill);
        }
        machines.reconnect(3);
        if (together) {
            write(3);
            bot.seconds(20);
        }
        assertThat(isLesser("recover cluster from 10.0.1.3")).isFalse();

        bot.runs("recover cluster from 10.0.1.1");

        follow("recover cluster from 10.0.1.3 backup member.quorate-\\S+");
    }

    @Test
    void a_recovery_from_an_older_member_begins_a_loss() throws InterruptedException {
        leaveNewestDataInBackup();

        bot.runs("recover cluster from 10.0.1.1");

        follow("recover cluster from 10.0.1.3 backup member.bak");
    }

    @Test
    void the_loss_after_a_recovery_from_an_older_member_can_be_accepted() throws InterruptedException {
        leaveNewestDataInBackup();
        bot.runs("recover cluster from 10.0.1.1");

        assertThat(preview(ACCEPT).remarkTexts()).anyMatch(words -> words.contains("member.bak on 10.0.1.3"));
        bot.runs(ACCEPT);
        bot.restarts();
        bot.seconds(30);
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @Test
    void a_recovery_from_the_best_copy_reports_nothing_although_it_lacks_writes() throws InterruptedException {
        bot.cluster().kill(1);
        write(10);
        bot.seconds(10);
        IntStream.of(2, 3).forEach(machines::emptyDisk);
        bot.seconds(10);

        assertThat(isLesser("recover cluster from 10.0.1.1")).isFalse();
        bot.runs("recover cluster from 10.0.1.1");
        bot.seconds(30);
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    @ParameterizedTest(name = "the emptied cluster serves: {0}")
    @ValueSource(booleans = {false, true})
    void a_restore_of_an_older_snapshot_leads_to_the_newer_one(boolean serves) throws InterruptedException {
        var older = saveSnapshot();
        oldWrites.addAll(write(10));
        bot.seconds(10);
        var newer = saveSnapshot();
        IntStream.of(1, 2, 3).forEach(machines::emptyDisk);
        if (serves) {
            comeBackEmpty(1, 2, 3);
        }
        bot.seconds(20);

        bot.runs("restore cluster from " + older);

        follow("restore cluster from " + newer);
    }

    @ParameterizedTest(name = "clients have written since: {0}")
    @ValueSource(booleans = {false, true})
    void a_repeated_restore_is_lesser_only_if_a_copy_has_later_writes(boolean hasWrites) throws InterruptedException {
        var older = saveSnapshot();
        IntStream.of(1, 2, 3).forEach(machines::emptyDisk);
        bot.seconds(20);
        bot.runs("restore cluster from " + older);
        bot.seconds(30);
        write(hasWrites ? 10 : 0);
        bot.seconds(10);
        saveSnapshot();
        IntStream.of(1, 2, 3).forEach(machines::emptyDisk);
        bot.seconds(20);

        assertThat(isLesser("restore cluster from " + older)).isEqualTo(hasWrites);
    }

    @Test
    void a_restore_over_stopped_members_with_newer_data_leads_to_that_data() throws InterruptedException {
        var older = saveSnapshot();
        oldWrites.addAll(write(10));
        bot.seconds(10);
        IntStream.of(1, 2, 3).forEach(bot.cluster()::kill);
        bot.seconds(10);

        bot.runs("restore cluster from " + older);

        follow("recover cluster from 10.0.1.1 backup member.quorate-\\S+");
    }

    @Test
    void a_host_that_is_off_is_asked_for_before_the_data_is_given_up() throws InterruptedException {
        machines.cutOff(3);
        bot.seconds(30);
        comeBackEmpty(1, 2);
        bot.seconds(20);

        assertThat(ask("diagnose")).containsSubsequence("Can 10.0.1.3 be brought back online?", "If not", ACCEPT);
    }

    @Test
    void to_take_a_whole_cluster_back_to_a_snapshot_is_no_loss() throws InterruptedException {
        var older = saveSnapshot();
        write(10);
        bot.seconds(10);
        saveSnapshot();

        bot.runs("restore cluster from " + older);
        bot.seconds(30);

        assertThat(ask("health")).startsWith(HEALTHY);
    }

    /// The loss is still reported after a restart, and this advice ends it.
    private void follow(String command) throws InterruptedException {
        bot.restarts();
        bot.seconds(60);
        var diagnosis = ask("diagnose");
        assertThat(diagnosis).contains(MISSING).containsPattern(command);
        var advised = Pattern.compile(command)
                .matcher(diagnosis)
                .results()
                .findFirst()
                .orElseThrow();
        assertThat(diagnosis.substring(0, advised.start())).doesNotContain(ACCEPT);

        bot.site().hosts().before("CopyData", () -> bot.clock.advance(Duration.ofSeconds(2)));
        bot.runs(advised.group());
        bot.seconds(30);
        assertThat(IntStream.of(machines.served().getFirst())).containsAll(oldWrites);
        assertThat(ask("health")).startsWith(HEALTHY);
    }

    private void leaveNewestDataInBackup() throws InterruptedException {
        bot.cluster().kill(1);
        oldWrites.addAll(write(10));
        bot.seconds(10);
        machines.emptyDisk(2);
        setAside(3, "bak");
        bot.seconds(10);
    }

    /// Returns a snapshot that lacks the last writes.
    private String serveFromOldFolder() throws InterruptedException {
        var snapshot = saveSnapshot();
        showInContainer(OLD, Optional.empty());
        ask("health");
        oldWrites.addAll(write(15));
        bot.seconds(10);
        return snapshot;
    }

    private void startOnNewFolder(Optional<HostView.DataDirectory> oldFolder, boolean isReadable)
            throws InterruptedException {
        showInContainer(NEW, oldFolder);
        for (var member : List.of(1, 2, 3)) {
            setAside(member, isReadable ? OLD + "/member" : "elsewhere");
        }
        bot.clock.advance(Duration.ofSeconds(2));
        IntStream.of(1, 2, 3).forEach(bot.cluster()::revive);
        write(3);
        bot.seconds(20);
    }

    private void showInContainer(String folder, Optional<HostView.DataDirectory> data) {
        bot.site().hosts().viewsAs = view -> {
            var facts = view.seen().orElseThrow();
            return new HostView.Reached(
                    view.address(),
                    view.evidence(),
                    facts.withOwner(new HostView.Foreign("docker", Optional.of(folder)))
                            .withData(data)
                            .withMemberBytes(0)
                            .withSymptoms(Symptoms.NONE)
                            .withToolVersions(Map.of())
                            .withDependents(DependentUnits.NONE));
        };
    }

    private void setAside(int member, String suffix) {
        bot.cluster().kill(member);
        var move = new Action.SetAside(new Address("10.0.1." + member), "/var/lib/etcd2", suffix);
        assertThat(bot.cluster().execute(move, Duration.ZERO)).isInstanceOf(CallOutcome.Done.class);
    }

    private String saveSnapshot() throws InterruptedException {
        bot.runs("save snapshot");
        return bot.cluster().listSnapshots().getFirst().fileName();
    }

    private void comeBackEmpty(int... members) {
        bot.clock.advance(Duration.ofSeconds(2));
        IntStream.of(members).forEach(machines::emptyDisk);
        IntStream.of(members).forEach(bot.cluster()::revive);
    }

    private List<Integer> write(int keys) {
        return IntStream.range(0, keys)
                .mapToObj(_ -> machines.write())
                .flatMap(List::stream)
                .toList();
    }

    private boolean isLesser(String words) throws InterruptedException {
        return preview(words).remarks().has(Remark.Kind.LESSER_COPY);
    }

    private String ask(String words) throws InterruptedException {
        return bot.reply("alice", words).text();
    }

    private Plan preview(String words) throws InterruptedException {
        var reply = bot.reply("alice", "preview " + words);
        assertThat(reply).as(reply.text()).isInstanceOf(Notice.PlanPreviewed.class);
        return ((Notice.PlanPreviewed) reply).card().request().plan();
    }
}
