package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.runbooks.stage.PlanText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/// Months of one cluster with up to four losses, and faults of the bot and its places in between. No fault destroys
/// the last instance of a snapshot, so only the bot can. The checks use what really happened, and not the catalog.
final class SnapshotHistory {
    private static final Pattern LINE = Pattern.compile("(?m)^`(\\S+\\.db)`: (.*)$");

    final List<String> story = new ArrayList<>();
    final SnapshottingBot bot;
    /// What was advised after each loss.
    final List<String> rescuers = new ArrayList<>();
    private final Random random;
    private final CountingCluster cluster;
    private final Set<String> badData = new HashSet<>();
    private Duration clockError = Duration.ZERO;

    private enum Loss {
        SUDDEN,
        WIPE,
        STEADY,
        STOP_AND_GO
    }

    private enum Fault {
        PLACE,
        LOST_COPY,
        SPOILED_COPY,
        LOST_FILE,
        FULL_DISK,
        CLOCK,
        ODD_MEMBER,
        RESTART,
        NEW_BOT
    }

    SnapshotHistory(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        bot = new SnapshottingBot(
                random.nextInt(3) == 0
                        ? new RetentionPolicy(0, 2, 3, 2, 0, 0)
                        : RetentionPolicy.keepLast(1 + random.nextInt(4)),
                Runnable::run);
        cluster = bot.cluster;
    }

    void play() {
        bot.periods(1);
        ordinaryDays();
        settle();
        assertThat(bot.room).noneMatch(text -> text.contains("I never delete"));
        for (var losses = 1 + random.nextInt(4); losses > 0; losses--) {
            checkLatest();
            lossAndRescue(pick(List.of(Loss.values())));
            ordinaryDays();
            settle();
        }
        checkLatest();
        rescuers.forEach(name ->
                assertThat(SnapshottingBot.restoredBy(bot.restorePlan(name))).isEqualTo(name));
        assertThat(bot.room).noneMatch(text -> text.contains("internal error"));
    }

    private void ordinaryDays() {
        var usual = cluster.keys;
        for (var periods = 30 + random.nextInt(80); periods > 0; periods--) {
            usual += random.nextInt(3);
            cluster.keys = usual + random.nextInt(10);
            period();
        }
    }

    private void lossAndRescue(Loss loss) {
        var good = cluster.taken.getLast();
        tell(loss + " after " + good);
        var told = bot.room.size();
        lose(loss);
        for (var periods = 5 + random.nextInt(40); periods > 0; periods--) {
            period();
        }
        settle();
        var purpose = pick(List.of(Provenance.Purpose.BEFORE_REPAIR, Provenance.Purpose.BEFORE_RESTORE));
        badData.add(bot.planSaves(purpose));

        var latest = SnapshottingBot.complete(
                bot.snapshotScheduler.obtain(Scene.NAME, "latest", _ -> {}),
                SnapshottingBot.plan("latest", bot.allLost()));
        var advised = cluster.truth(SnapshottingBot.restoredBy(bot.restorePlan(bot.advisedForLostKeys())));
        switch (latest) {
            case Plan plan -> assertThat(SnapshottingBot.restoredBy(plan)).isEqualTo(advised.name());
            case Refusal question ->
                assertThat(question.remedy().commands())
                        .extracting(BotCommand::object)
                        .hasSize(2)
                        .contains(advised.name())
                        .doesNotContainAnyElementsOf(badData);
        }
        assertThat(bot.answer("snapshots")).contains(advised.name());
        assertThat(bot.room.subList(told, bot.room.size())).anyMatch(text -> text.contains("I never delete"));
        if (loss == Loss.SUDDEN || loss == Loss.WIPE) {
            assertThat(advised).isEqualTo(good);
        } else {
            // Nobody can tell the first steps of a slow loss from ordinary use.
            var card = PlanText.card(bot.restorePlan(
                    SnapshotCatalog.of(bot.allLost()).latest().orElseThrow().fileName()));
            var fullest = cluster.taken.stream()
                    .filter(one -> card.contains(one.name()))
                    .max(Comparator.comparingLong(CountingCluster.Truth::keys))
                    .orElseThrow();
            assertThat(100 * fullest.keys()).as(card).isGreaterThanOrEqualTo(97 * good.keys());
            assertThat(SnapshottingBot.restoredBy(bot.restorePlan(fullest.name())))
                    .isEqualTo(fullest.name());
            // If snapshots were missed, the rest looks sudden, and the last one is advised while it has most keys.
            assertThat(100 * advised.keys()).as(advised.toString()).isGreaterThanOrEqualTo(75 * good.keys());
            assertThat(advised.elapsed()).isGreaterThan(good.elapsed().minusDays(8));
        }
        rescuers.add(advised.name());
        rescue(advised);
    }

    private void rescue(CountingCluster.Truth advised) {
        if (random.nextBoolean()) {
            tell("restore of " + advised.name());
            bot.restores(advised.name());
            assertThat(SnapshottingBot.restoredBy(bot.restorePlan("latest"))).isEqualTo(advised.name());
        } else {
            tell("clients write other keys");
            cluster.keys = advised.keys() + 200;
            cluster.revision += 1_000_000;
        }
        bot.periods(1);
    }

    private void lose(Loss loss) {
        var left = random.nextBoolean() ? 0 : random.nextInt(60);
        var step = pick(List.of(10, 40, 150, 400));
        switch (loss) {
            case SUDDEN -> cluster.keys = left;
            case WIPE -> {
                cluster.keys = left;
                cluster.revision = 1;
            }
            case STEADY, STOP_AND_GO -> {
                while (cluster.keys > left) {
                    cluster.keys = Math.max(
                            left,
                            cluster.keys
                                    - ((loss == Loss.STOP_AND_GO && random.nextInt(3) == 0)
                                            ? -random.nextInt(2)
                                            : step));
                    period();
                }
            }
        }
    }

    private void period() {
        if (random.nextInt(12) == 0) {
            inject(pick(List.of(Fault.values())));
        } else if (random.nextInt(15) == 0) {
            mend();
        }
        bot.periods(1);
        if (random.nextInt(5) == 0) {
            checkClaims();
        }
    }

    private void inject(Fault fault) {
        tell(fault.name());
        var twice = cluster.folder.files.keySet().stream()
                .filter(bot.place::hasSound)
                .sorted()
                .toList();
        // The bot can make up only for what it can see.
        var victim = (twice.isEmpty() || bot.place.state != MemoryPlace.State.WORKING)
                ? Optional.<String>empty()
                : Optional.of(pick(twice));
        switch (fault) {
            case PLACE -> {
                bot.place.state = pick(List.of(MemoryPlace.State.values()));
                tell(bot.place.state.name());
            }
            case LOST_COPY -> victim.ifPresent(bot.place.copies::remove);
            case SPOILED_COPY -> {
                bot.after(Duration.ofMinutes(5));
                victim.filter(cluster.folder.files::containsKey).ifPresent(bot.place::spoil);
            }
            case LOST_FILE -> victim.ifPresent(cluster.folder.files::remove);
            case FULL_DISK -> cluster.folder.isFull = true;
            case CLOCK -> setClockError(Duration.ofDays(pick(List.of(-400, -30, -1, 1, 30, 400))));
            case ODD_MEMBER -> {
                cluster.odd.clear();
                cluster.odd.add(pick(CountingCluster.ENDPOINTS));
            }
            case RESTART -> bot.restart();
            case NEW_BOT -> {
                settle();
                cluster.folder = new MemoryFolder();
                bot.lineage = Lineage.of(cluster.id);
                bot.place.state = pick(List.of(MemoryPlace.State.values()));
                bot.restart();
            }
        }
    }

    private void setClockError(Duration error) {
        bot.clock.set(error.minus(clockError));
        clockError = error;
    }

    private void mend() {
        bot.place.state = MemoryPlace.State.WORKING;
        cluster.folder.isFull = false;
        cluster.odd.clear();
        setClockError(Duration.ZERO);
    }

    /// Once the faults are over, everything must be in both places again, and no fault be reported.
    private void settle() {
        mend();
        bot.periods(1);
        checkClaims();
        assertThat(cluster.folder.files.keySet()).allMatch(bot.place::hasSound);
        assertThat(bot.snapshotScheduler.scheduleState(Scene.NAME).faults()).isEmpty();
    }

    private void checkLatest() {
        assertThat(SnapshottingBot.restoredBy(bot.restorePlan("latest")))
                .isEqualTo(cluster.taken.getLast().name());
        assertThat(bot.advised()).isEqualTo(cluster.taken.getLast().name());
        assertThat(cluster.folder.files.values())
                .filteredOn(Snapshot::isScheduled)
                .hasSizeLessThanOrEqualTo(12 + 6 * rescuers.size());
    }

    private void checkClaims() {
        var lines = LINE.matcher(bot.answer("snapshots")).results().toList();
        assertThat(lines).hasSizeGreaterThanOrEqualTo(Math.min(10, cluster.folder.files.size()));
        assertThat(lines.stream().map(line -> cluster.truth(line.group(1)).elapsed()))
                .isSortedAccordingTo(Comparator.reverseOrder());
        // A line without notes claims those of the line above.
        var notes = "";
        for (var line : lines) {
            var parts = line.group(2).split("\\. ", 2);
            notes = parts.length == 2 ? parts[1] : notes;
            checkClaims(cluster.truth(line.group(1)), parts[0] + ". " + notes);
        }
    }

    private void checkClaims(CountingCluster.Truth truth, String claims) {
        var name = truth.name();
        var about = name + ": " + claims;
        assertThat(truth.isOdd()).as(about).isFalse();
        assertThat(claims)
                .contains("revision " + truth.revision()
                        + (claims.contains("No restore test yet") ? "" : ", " + truth.keys() + " key"))
                .doesNotStartWith("-");
        assertThat(claims.contains("On my disk") || claims.contains("Only on my disk"))
                .as(about)
                .isEqualTo(cluster.folder.files.containsKey(name));
        assertThat(claims.contains(", cluster " + truth.id()))
                .as(about)
                .isEqualTo(!truth.id().equals(cluster.id));
        if (!claims.contains("last seen in")
                && bot.snapshotScheduler.scheduleState(Scene.NAME).offSite().isPresent()) {
            assertThat(claims.contains(" in /second") && !claims.contains("Found damaged"))
                    .as(about)
                    .isEqualTo(bot.place.hasSound(name));
        }
        if (claims.contains("Passed a restore test ") || claims.contains("was restored")) {
            assertThat(cluster.restoreTests).contains(name);
        }
    }

    private void tell(String event) {
        story.add(cluster.taken.size() + ": " + event);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
