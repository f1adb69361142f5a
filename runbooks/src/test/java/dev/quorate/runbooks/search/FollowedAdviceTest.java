package dev.quorate.runbooks.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.RunbookCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays crashes, empty and old disks, partitions and late hosts in any order. Then a user asks, approves, aborts and
/// types what the answers propose. Afterwards the cluster must have every acknowledged write of the most advanced
/// copy. `-Dsearch.histories=N` runs more histories.
@Tag("slow")
@Tag("simulations")
class FollowedAdviceTest {
    private static final Pattern PROPOSED =
            Pattern.compile("`((?:recover cluster from|replace member) 10\\.0\\.1\\.\\d)`");
    private static final Pattern STOPPED = Pattern.compile("`stop member 10\\.0\\.1\\.(\\d)`");

    private static final Pattern STARTED = Pattern.compile("`(?:sudo )?systemctl (?:re)?start \\S+`");

    private static final Pattern LOST = Pattern.compile("`(lost [0-9.,]+)`");

    private final List<String> told = new ArrayList<>();
    private final Map<String, Integer> met = new TreeMap<>();

    @Test
    void whoever_follows_the_answers_keeps_the_furthest_copy_of_the_data() {
        var histories = Sample.size("search.histories", 60, 1_000);
        var healed = 0;
        // These two seeds found joint starts that overwrote another history.
        lives(626);
        lives(5461);
        for (var seed = 0; seed < histories; seed++) {
            told.clear();
            healed += lives(seed) ? 1 : 0;
        }
        assertThat(healed).as("histories that ended with a quorum").isGreaterThan(histories / 2);
        assertThat(met).containsKeys("done", "aborted", "lost");
        System.out.println(histories + " histories, " + healed + " ended with a quorum; runs: " + met);
    }

    /// Plays one history and returns whether it ends with a quorum.
    private boolean lives(int seed) {
        var random = new Random(seed * 0x9E3779B97F4A7C15L);
        var members = new Members(random.nextInt(4) == 0 ? 5 : 3, random);
        for (var events = 3 + random.nextInt(8); events > 0; events--) {
            inject(members, random);
        }
        if (random.nextBoolean()) {
            losePower(members, random);
        }
        Optional<String> next = Optional.empty();
        for (var asks = 0; asks < 8; asks++) {
            if (random.nextInt(4) == 0) {
                members.reunite();
                told.add("all hosts are back: " + line(members));
            }
            next = ask(seed, members, random, next.orElseGet(() -> guess(members, random)));
        }
        return members.leader.isPresent();
    }

    private void inject(Members members, Random random) {
        var disk = members.disks.get(random.nextInt(members.disks.size()));
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> members.write(1 + random.nextInt(20));
            case 3 -> disk.save();
            case 4 -> members.disks.forEach(one -> one.up = false);
            case 5 -> members.stop(disk);
            case 6 -> lose(members, disk, disk::wipe);
            case 7 -> lose(members, disk, disk::putBack);
            case 8 -> members.disks.forEach(one -> one.cutOff = random.nextBoolean());
            case 9 -> disk.late = true;
            case 10 -> members.reunite();
            default -> members.start(disk);
        }
        members.settle();
        told.add(line(members));
    }

    /// All go down, most disks are lost or old, and their hosts come back first. Somebody may stop them all again.
    private void losePower(Members members, Random random) {
        members.disks.forEach(one -> one.up = false);
        members.settle();
        var unlucky = new ArrayList<>(members.disks);
        Collections.shuffle(unlucky, random);
        unlucky.subList(members.majority(), unlucky.size()).clear();
        unlucky.forEach(random.nextInt(3) > 0 ? Disk::wipe : Disk::putBack);
        unlucky.forEach(members::start);
        members.write(random.nextInt(30));
        if (random.nextBoolean()) {
            members.disks.forEach(one -> one.up = false);
            members.settle();
        }
        told.add("power: " + line(members));
    }

    private static void lose(Members members, Disk disk, Runnable loss) {
        members.stop(disk);
        loss.run();
    }

    private static String guess(Members members, Random random) {
        return (random.nextBoolean() ? "recover cluster from" : "replace member") + " 10.0.1."
                + (1 + random.nextInt(members.disks.size()));
    }

    /// Asks, and approves any plan. Returns the next ask if a refusal proposes one.
    private Optional<String> ask(int seed, Members members, Random random, String line) {
        Runbook runbook = line.startsWith("recover") ? new RecoverCluster() : new ReplaceMember();
        Planned planned = new RunbookCall(runbook, line, members.scene()).planned();
        told.add(line);
        return switch (planned) {
            case Refusal refusal -> {
                told.add(refusal.text());
                var stopped = STOPPED.matcher(refusal.instead());
                if (stopped.find()) {
                    members.stop(members.disks.get(Integer.parseInt(stopped.group(1)) - 1));
                }
                if (STARTED.matcher(refusal.instead()).find()) {
                    starts(seed, members, members.disks.get(number(line) - 1));
                }
                var lost = LOST.matcher(refusal.instead());
                if (lost.find()) {
                    yield Optional.of("recover cluster from 10.0.1." + number(line) + " " + lost.group(1));
                }
                var proposed = PROPOSED.matcher(refusal.instead());
                yield proposed.find() ? Optional.of(proposed.group(1)) : Optional.empty();
            }
            case Plan plan -> {
                told.add(plan.title() + ": " + plan.remarkTexts());
                if (plan.remarkTexts().stream()
                        .anyMatch(remark -> STARTED.matcher(remark).find())) {
                    starts(seed, members, members.disks.get(number(line) - 1));
                    yield Optional.of(line);
                }
                approves(seed, members, random, plan, line);
                yield Optional.empty();
            }
        };
    }

    /// Runs the plan to its end, or aborts it after any step.
    private void approves(int seed, Members members, Random random, Plan plan, String line) {
        var had = line.startsWith("replace")
                ? members.kept(List.of(members.leader.orElseThrow(), members.disks.get(number(line) - 1)))
                : members.kept(List.of(mustStay(members, plan, line)));
        if (plan.steps().stream().anyMatch(step -> step.action() instanceof Action.StartAlone)) {
            members.disks.stream().filter(disk -> !disk.isReached()).forEach(disk -> warnsOf(disk, plan));
        }
        var startedLast = members.kept(members.disks.stream()
                .filter(disk -> plan.remarkTexts().stream()
                        .anyMatch(remark ->
                                remark.startsWith("10.0.1." + disk.number + " has older data than the others")))
                .toList());
        var hasTwins = members.hasTwinHistories();
        var run = new SimulatedRun(members, plan);
        var steps = plan.steps().size();
        var last = random.nextInt(3) == 0 ? random.nextInt(steps) : steps;
        var isDone = run.upTo(last) && last == steps;
        if (!isDone) {
            run.abort();
        }
        met.merge(isDone ? "done" : "aborted", 1, Integer::sum);
        told.add((isDone ? "done: " : "aborted after step " + last + ": ") + line(members));
        if (hasTwins) {
            met.merge("not judged, twin histories", 1, Integer::sum);
            return;
        }
        var story = "seed " + seed + "\n" + String.join("\n", told);
        var holders = members.leader.filter(_ -> isDone).map(List::of).orElse(members.disks);
        assertThat(members.kept(holders)).as(story).containsAll(had);

        assertThat(members.kept(members.disks)).as(story).containsAll(startedLast);
    }

    /// An unreachable copy cannot be compared, so the card must say what `lost` does to it.
    private void warnsOf(Disk lost, Plan plan) {
        met.merge("lost", 1, Integer::sum);
        assertThat(plan.remarkTexts())
                .anyMatch(remark ->
                        remark.contains("10.0.1." + lost.number) && remark.contains("cut off by the network"));
    }

    /// Immediately starts a member as an answer or a card advises, instead of waiting for an approval.
    private void starts(int seed, Members members, Disk disk) {
        var had = members.kept(members.disks);
        members.atWorst(() -> members.start(disk));
        told.add("started " + disk.number + ": " + line(members));
        assertThat(members.kept(members.disks))
                .as("seed " + seed + "\n" + String.join("\n", told))
                .containsAll(had);
    }

    /// Only one of two histories can continue: the most advanced one, or the one that a healthy majority lacks. In the
    /// latter case the approver sees both with their numbers.
    private static Disk mustStay(Members members, Plan plan, String line) {
        return plan.remarkTexts().stream().anyMatch(remark -> remark.contains("will not be in the recovered cluster"))
                ? members.disks.get(number(line) - 1)
                : members.disks.stream()
                        .filter(Disk::isReached)
                        .max(Comparator.comparingInt(disk -> disk.committed))
                        .orElseThrow();
    }

    private static int number(String line) {
        return Integer.parseInt(line.replaceFirst(".*?10\\.0\\.1\\.(\\d).*", "$1"));
    }

    private static String line(Members members) {
        return String.join(
                " ",
                members.disks.stream()
                        .map(disk -> disk.number + (disk.up ? "+" : "-") + disk.log.size() + "/" + disk.committed
                                + (disk.wiped ? "w" : "") + (disk.isReached() ? "" : "?") + (disk.removed ? "x" : ""))
                        .toList());
    }
}
