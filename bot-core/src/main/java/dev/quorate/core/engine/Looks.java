package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Mark;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The looks of one walk: which are taken anew, which hosts they visit, and when the latest still serves.
/// All endpoints are asked in each; a host is visited again when something was done there or when its last
/// visit is no longer fresh. How old a look is tells the clock that nobody sets, not the time that it is labeled with.
final class Looks {
    /// How old a look may be to act on it.
    private static final Duration FRESH = Duration.ofMillis(500);

    /// How long ago the visit of every host may be before a point of no return.
    private static final Duration ALL_SEEN = Duration.ofSeconds(3);

    private final Plan plan;
    private final Observer observer;
    private final CloserLook closer;
    private final Clock clock;
    /// The host of the step under way, or of the last one that had one.
    private Optional<HostFocus> focus;

    private Optional<ClusterState> latest = Optional.empty();
    /// When the latest look began, and when each visit had ended.
    private Duration began = Duration.ZERO;

    private final Map<Address, Duration> visited = new HashMap<>();
    /// Whether the latest look serves nobody any more: something of ours was done since, or it was not good enough.
    private boolean outdated;
    /// Whether it was on the host, and nobody has been there since.
    private boolean hostTouched;
    /// What the visit that did it saw right after it.
    private Optional<AfterAct> seenAfter = Optional.empty();
    /// Whether no process was started or stopped by it, so that the endpoints have nothing new to tell.
    private boolean quiet;

    private record AfterAct(HostView view, Duration at) {}

    /// The step that is looked for.
    private Optional<Step> step = Optional.empty();

    Looks(Plan plan, Observer observer, CloserLook closer, Clock clock) {
        this.plan = plan;
        this.observer = observer;
        this.closer = closer;
        this.clock = clock;
        this.focus = plan.focus().stream().findFirst();
    }

    void turnTo(Step next) {
        step = Optional.of(next);
        focus = plan.focusOf(next).or(() -> focus);
    }

    /// Takes the look before a step. It visits every host before the first step, and before a point of no
    /// return unless it did so seconds ago. Otherwise it reuses the look that proved the previous step, if that
    /// is fresh and covers this step's host. Since then the bot has written only journal lines, or files that
    /// the host's own look has seen.
    ClusterState before(Mark mark) throws InterruptedException {
        if (latest.isEmpty() || (!mark.isBack() && mustSeeAll(plan.step(mark.step()), latest.get()))) {
            return closer(atAll());
        }
        return isYoung() && !outdated && isFocusSeen() ? closer(latest.get()) : again();
    }

    /// All endpoints, unless they were just asked and only files were written since; and the host that the plan
    /// works on, unless it was just visited and nothing of ours was done there since. The other hosts as the
    /// last full look saw them.
    ClusterState again() throws InterruptedException {
        return closer(latest.isPresent() && focus.isPresent() ? again(focus.get(), latest.get()) : atAll());
    }

    private ClusterState closer(ClusterState seen) throws InterruptedException {
        return step.isPresent() ? closer.at(step.get(), focus, seen) : seen;
    }

    /// The same look with what the host of this step holds, which is read while nothing runs there.
    ClusterState atData(ClusterState seen) {
        return focus.map(host -> closer.atData(host, seen)).orElse(seen);
    }

    /// In a disaster, a member that no endpoint shows may come back at any moment.
    private boolean mustSeeAll(Step step, ClusterState seen) {
        return step.pointOfNoReturn() && (step.risk() == Risk.DISASTER || !isAllSeen(seen));
    }

    /// The step before may have been about another host, and this one was last visited when the walk began.
    private boolean isFocusSeen() {
        return focus.filter(host -> !isWithin(FRESH, visited.get(host.address())))
                .isEmpty();
    }

    private boolean isAllSeen(ClusterState seen) {
        return seen.hosts().stream().allMatch(host -> isWithin(ALL_SEEN, visited.get(host.address())));
    }

    /// How long ago the last look began, whatever the wall clock says.
    Duration age() {
        return clock.elapsed().minus(began);
    }

    /// What a step waits for was not there yet.
    void outdate() {
        outdated = true;
    }

    /// Something of ours is about to happen.
    void willAct(List<Action> actions) {
        outdated = true;
        hostTouched = hostTouched || actions.stream().anyMatch(Action.OnHost.class::isInstance);
        quiet = actions.stream().allMatch(Looks::movesNoProcess);
        seenAfter = Optional.empty();
    }

    /// The visit that acted has looked, too.
    void actedAndSaw(HostView view) {
        seenAfter = Optional.of(new AfterAct(view, clock.elapsed()));
    }

    /// The proof did not come yet. What is proven on the host is looked for there; whether a started member
    /// answers, its endpoint says.
    void visitAgain(Action action) {
        hostTouched = hostTouched || (action instanceof Action.OnHost && !(action instanceof Action.Starts));
    }

    private ClusterState again(HostFocus host, ClusterState known) throws InterruptedException {
        if (seenAfter.filter(after -> isFresh(after, host)).isPresent()) {
            return around(seenAfter.get(), known);
        }
        var visit = hostTouched || !isWithin(FRESH, visited.get(host.address()));
        began = clock.elapsed();
        var seen = observer.lookAgain(host, visit, known);
        if (visit) {
            visited.put(host.address(), clock.elapsed());
        }
        return kept(seen, visit);
    }

    private ClusterState around(AfterAct after, ClusterState known) throws InterruptedException {
        visited.put(after.view().address(), after.at());
        if (quiet && isYoung()) {
            return kept(known.with(after.view()), true);
        }
        began = after.at();
        return kept(observer.lookAround(after.view(), known), true);
    }

    private ClusterState atAll() throws InterruptedException {
        began = clock.elapsed();
        var seen = observer.look(plan.focus());
        seen.hosts().forEach(host -> visited.put(host.address(), clock.elapsed()));
        return kept(seen, true);
    }

    /// What only writes files or makes systemd read them.
    private static boolean movesNoProcess(Action action) {
        return action instanceof Action.WriteDropIn
                || action instanceof Action.RemoveDropIn
                || action instanceof Action.WriteSettings
                || action instanceof Action.RemoveSettings
                || action instanceof Action.Reload
                || action instanceof Action.UnmaskAndReload
                || action instanceof Action.BackUpData
                || action instanceof Action.SetAside
                || action instanceof Action.PutBack;
    }

    private boolean isYoung() {
        return isWithin(FRESH, began);
    }

    private boolean isFresh(AfterAct after, HostFocus host) {
        return after.view().address().equals(host.address()) && isWithin(FRESH, after.at());
    }

    private boolean isWithin(Duration age, @Nullable Duration at) {
        return at != null && clock.elapsed().compareTo(at.plus(age)) < 0;
    }

    private ClusterState kept(ClusterState seen, boolean visited) {
        latest = Optional.of(seen);
        outdated = false;
        hostTouched = hostTouched && !visited;
        seenAfter = Optional.empty();
        return seen;
    }
}
