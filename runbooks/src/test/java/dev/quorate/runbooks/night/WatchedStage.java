package dev.quorate.runbooks.night;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The simulated stage with the watch on. Its operator sleeps for a while before each word, so that outages last.
final class WatchedStage extends MemoryStage {
    private static final Duration ASLEEP = Duration.ofSeconds(40);

    /// Long enough for a warning to be told.
    private static final Duration MORNING = Duration.ofMinutes(3);

    /// A recovery that only starts members announces a loss with these words.
    private static final String LOSS_WARNING = "Recent writes may be missing";

    private static final Set<String> OPEN_STATES = Set.of("running", "paused", "stopped", "needs-person");

    private final CallJudge judge = new CallJudge();
    private final int members;
    private boolean hasChanged;
    private boolean isRebuild;
    private boolean isPlanAtWork;

    WatchedStage(Night night) {
        super(night, true);
        members = night.cluster().members();
    }

    @Override
    public boolean inject(Fault fault) {
        showTruth();
        judge.noteFault();
        if (fault.kind() == Fault.Kind.BOT_DISK_FULL) {
            judge.noteRebuilding(false);
        }
        hasChanged = true;
        return super.inject(fault);
    }

    @Override
    public void mend(Fault fault) {
        hasChanged = true;
        super.mend(fault);
    }

    @Override
    public Optional<Line> hearUnread(Duration simulatedPause) {
        var line = hear(hasChanged ? ASLEEP : simulatedPause);
        hasChanged &= line.isPresent();
        return line;
    }

    @Override
    void noteLine(Line line) {
        if (line.kind().equals("plan")) {
            isRebuild = line.text().matches("(recover|restore) cluster.*|accept data loss.*")
                    || line.remarks().stream().anyMatch(remark -> remark.contains(LOSS_WARNING));
        } else if (line.kind().equals("step") && line.state().equals("started")) {
            judge.noteAct();
            judge.noteRebuilding(isRebuild);
        } else if (line.kind().equals("step") && line.state().equals("verified")) {
            // A simulated step takes no time, so a recovery can serve and stop again between two idle times.
            showTruth();
        } else if (line.kind().equals("run") && !line.text().startsWith("heard: ")) {
            showTruth();
            if (!OPEN_STATES.contains(line.state())) {
                judge.noteOpenRebuild(Writes.NONE);
            } else if (isRebuild && line.text().contains("approved by")) {
                judge.noteOpenRebuild(inspect().acknowledged());
            }
            isPlanAtWork = line.state().equals("running");
            hasChanged |= !isPlanAtWork;
            judge.noteRebuilding(isPlanAtWork && isRebuild);
        } else if (line.kind().equals("resolved") && line.text().contains(" is healthy")) {
            showTruth();
            judge.noteAllClear();
        } else if (line.kind().equals("call")) {
            showTruth();
            judge.noteCall(line.text().lines().findFirst().orElseThrow(), isPlanAtWork);
        }
    }

    @Override
    void noteIdle(Duration time) {
        if (time.isPositive()) {
            showTruth();
            judge.pass(time);
        }
    }

    private void showTruth() {
        var truth = inspect();
        judge.see(
                truth.served().map(truth.acknowledged()::minus),
                hostsIfAllServe().size() >= members && !truth.hasNoSpaceAlarm());
    }

    @Override
    public Verdict amend(Verdict verdict) {
        var transcript = new ArrayList<>(verdict.transcript());
        for (var line = hear(MORNING);
                line.isPresent() && transcript.size() < verdict.transcript().size() + 10;
                line = hear(MORNING)) {
            transcript.add("  " + line.get().kind() + ": " + line.get().text());
        }
        return new Verdict(
                verdict.night(),
                Stream.concat(judge.violations().stream(), verdict.violations().stream())
                        .toList(),
                Stream.concat(verdict.events().stream(), judge.events().stream())
                        .toList(),
                transcript);
    }
}
