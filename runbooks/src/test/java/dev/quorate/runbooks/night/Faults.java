package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Night.Moment;
import dev.quorate.runbooks.night.Night.TimedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Injects and mends the faults of a night, and shows the judge the stage before and after each.
final class Faults implements Runs.Bystander {
    private final Stage stage;
    private final Room room;
    private final Judge judge;
    private final List<String> events;
    private final List<TimedFault> coming = new ArrayList<>();
    private final List<Fault> lasting = new ArrayList<>();
    /// The card that the bot is running.
    private Optional<Card> running = Optional.empty();

    private boolean isAfterFault;

    /// The hosts that are gone for good. Present once the operator only follows advice.
    private Optional<List<Integer>> gone = Optional.empty();

    Faults(Stage stage, Room room, Judge judge, List<String> events) {
        this.stage = stage;
        this.room = room;
        this.judge = judge;
        this.events = events;
    }

    void schedule(List<TimedFault> faults) {
        coming.addAll(faults);
    }

    /// From now on, what changes between two faults is the doing of this plan.
    @Override
    public void beginRun(Line plan) {
        inspect();
        running = Optional.of(gone.map(hosts -> judge.readAdvised(plan.remarks(), hosts))
                .orElseGet(() -> judge.read(plan.remarks())));
    }

    /// From now on, the bot also answers for the choice of each plan.
    void beginAdvice(List<Integer> goneForGood) {
        gone = Optional.of(goneForGood);
    }

    @Override
    public void endRun() {
        inspect();
        running = Optional.empty();
    }

    /// Injects the faults of this moment. During a run, those up to this percentage of its steps.
    @Override
    public void strike(Moment moment, int percent) {
        strike(timed -> timed.moment() == moment && timed.percent() <= percent, moment);
    }

    void strikeRest() {
        strike(_ -> true, Moment.AFTER);
    }

    private void strike(Predicate<TimedFault> isDue, Moment moment) {
        for (var timed : coming.stream().filter(isDue).toList()) {
            coming.remove(timed);
            if (inject(timed.fault())) {
                events.add("fault: " + timed.fault().kind());
                events.add("fault at: " + moment);
            }
        }
    }

    boolean inject(Fault fault) {
        inspect();
        var hasLanded = stage.inject(fault);
        room.note("* " + fault + (hasLanded ? "" : " cannot happen"));
        if (hasLanded) {
            judge.noteFault(fault);
            isAfterFault = !fault.kind().hitsBot();
            Optional.of(fault).filter(_ -> fault.kind().needsHands()).ifPresent(lasting::add);
            judge(Optional.empty());
        }
        return hasLanded;
    }

    @Override
    public boolean isBotDiskFull() {
        return lasting.stream().anyMatch(fault -> fault.kind().hitsBot());
    }

    @Override
    public void mendBot() {
        // A bot that has its disk again may act at once.
        mend(fault -> fault.kind().hitsBot(), () -> judge(running));
    }

    /// The hosts without power or network.
    List<Integer> away() {
        return lasting.stream()
                .filter(fault -> !fault.kind().hitsBot())
                .map(Fault::host)
                .toList();
    }

    void bringBack(List<Integer> hosts) {
        events.add("by hand: BringBack");
        mend(fault -> hosts.contains(fault.host()), () -> showTo(judge::judgeReturn));
    }

    void mendHosts(List<Integer> hosts) {
        mend(fault -> hosts.contains(fault.host()), () -> showTo(judge::judgeFaults));
    }

    /// The bot answers for what a person does at its word, and no card has announced any loss.
    void byHand(Instruction instruction, Runnable work) {
        inspect();
        work.run();
        room.note("* by hand: " + instruction);
        events.add("by hand: " + instruction.getClass().getSimpleName());
        judge(Optional.of(judge.read(List.of())));
    }

    /// The bot does not answer for a command that nobody has advised. That of a restore may lose writes.
    void ownCommand(String words, boolean losesData, Runnable work) {
        inspect();
        work.run();
        room.note("* " + words);
        if (losesData) {
            judge.noteFault(Fault.Kind.LOSE_DISK.on(0));
        }
        judge(Optional.empty());
    }

    /// Whether the cluster has changed since the answer to the night's operation.
    boolean hasStruckAfterwards() {
        return events.contains("fault at: " + Moment.AFTER);
    }

    private void mend(Predicate<Fault> isWanted, Runnable judging) {
        for (var fault : lasting.stream().filter(isWanted).toList()) {
            lasting.remove(fault);
            inspect();
            stage.mend(fault);
            room.note("* " + fault + " ends");
            judging.run();
        }
    }

    /// What changes while a run only waits is a late effect of a fault.
    @Override
    public void inspect() {
        var hasActed = room.hasBotActed();
        judge(running.filter(_ -> hasActed || !isAfterFault));
        isAfterFault &= !hasActed;
    }

    private void judge(Optional<Card> card) {
        showTo(truth -> card.ifPresentOrElse(run -> judge.judgeRun(run, truth), () -> judge.judgeFaults(truth)));
    }

    private void showTo(Consumer<Truth> judging) {
        var known = judge.violations().size();
        var truth = stage.inspect();
        running.ifPresent(card -> judge.judgeEarlyStart(card, truth));
        judging.accept(truth);
        var found = judge.violations().stream().skip(known).toList();
        found.forEach(violation -> room.note("! " + violation));
        if (!found.isEmpty()) {
            room.note("! served: " + truth.served().map(Writes::toString).orElse("no quorum"));
            new TreeMap<>(truth.disks()).forEach((name, writes) -> room.note("! " + name + ": " + writes));
        }
    }
}
