package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.RefusingMajority;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Mark;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Manages the observations while a plan runs: when to take a new one, which hosts to read, and when to reuse the
/// latest. Each observation queries all endpoints. A host is read again after an action there, or when its view is
/// stale. An observation's age comes from the monotonic clock, not from its timestamp.
///
/// The hosts that a recovery does without are polled in the background. Only `observeWithLostHosts` waits for them.
/// Once one has answered, the next step begins by reading all hosts. The endpoint of a learner in a held pod is
/// polled too, because it would keep each observation waiting while its volume already shows the result.
final class RunObserver implements AutoCloseable {
    /// How old an observation may be to act on it.
    private static final Duration MAX_AGE = Duration.ofMillis(500);

    /// Before a point of no return, every host must have been read within this time.
    private static final Duration MAX_HOST_AGE = Duration.ofSeconds(3);

    /// How often a long wait reads every host.
    private static final Duration ALL_HOSTS_INTERVAL = Duration.ofSeconds(5);

    private final Plan plan;
    private final AbsentHostPoller absent;
    private final Observer observer;
    private final Purpose.WriteTest writeTest;
    private final UnaryOperator<ClusterState> withPast;
    private final Clock clock;
    /// The host of the step under way, or of the last one that had one.
    private Optional<HostFocus> focus;

    private Optional<ClusterState> latest = Optional.empty();
    /// When the latest observation began, and when each host was last read.
    private Duration latestBeganAt = Duration.ZERO;

    private final Map<Address, Duration> hostsRead = new HashMap<>();
    /// Whether the latest observation is unusable: we have acted since, or it did not show what was needed.
    private boolean outdated;
    /// Whether we acted on the host and have not read it since.
    private boolean hostTouched;
    /// The host's state right after our action, as seen in the same SSH session.
    private Optional<ViewAfterAction> viewAfterAction = Optional.empty();
    /// Whether the action started or stopped no process, so that the endpoints have nothing new to report.
    private boolean touchedOnlyFiles;

    /// When the endpoints were last asked after an action. Concurrent steps share that query.
    private Optional<Duration> askedAfterActionAt = Optional.empty();

    private record ViewAfterAction(HostView view, Duration at) {}

    /// The step that the observations are for.
    private Optional<Step> step = Optional.empty();

    RunObserver(
            Plan plan,
            AbsentHostPoller absent,
            Purpose.WriteTest writeTest,
            UnaryOperator<ClusterState> withPast,
            Clock clock) {
        this.plan = plan;
        this.absent = absent;
        this.observer = new Observer(clock);
        this.writeTest = writeTest;
        this.withPast = withPast;
        this.clock = clock;
        this.focus = plan.focus().stream().findFirst();
    }

    void moveToStep(Step next) {
        step = Optional.of(next);
        focus = plan.focusOf(next).or(() -> focus);
        next.action()
                .as(PodAction.StartInPod.class)
                .ifPresent(start -> latest.ifPresent(seen -> absent.startPolling(List.of(start.host()), seen)));
    }

    /// The step has acted, so what only its precondition needs is read no more.
    void moveToVerification() {
        step = step.map(done -> done.withBefore(new Check.Anything()));
    }

    /// Takes the observation before a step. It reads every host before the first step, and before a point of no
    /// return unless it did so seconds ago. Otherwise it reuses the observation that verified the previous step, if
    /// that is fresh and covers this step's host. Since then the bot has written only to the audit record, or files
    /// that the host's view already shows.
    ClusterState observeBefore(Mark mark) throws InterruptedException {
        if (latest.isEmpty()
                || absent.hasAnyReturned()
                || (absent.isPolling() && decidesWhichDataServes(mark, latest.get()))) {
            return observeWithLostHosts();
        }
        if (!mark.isUndo()
                && (needsAllHosts(plan.step(mark.step()), latest.get()) || isConcurrentHostStale(mark, latest.get()))) {
            return withStepDetails(observeAll());
        }
        return isLatestFresh() && !outdated && isFocusFresh() ? withStepDetails(latest.get()) : observeAgain();
    }

    /// Queries all endpoints, unless they were just queried and only files were written since. Reads the step's
    /// host, unless it was just read and we did nothing there since. The other hosts keep their views from the last
    /// full observation.
    ClusterState observeAgain() throws InterruptedException {
        return withStepDetails(
                latest.isPresent() && focus.isPresent() ? observeAgain(focus.get(), latest.get()) : observeAll());
    }

    /// Queries all endpoints and reads all hosts, and waits for the lost ones too, unless their polls have just done
    /// so.
    ClusterState observeWithLostHosts() throws InterruptedException {
        if (!absent.confirmSilence(MAX_AGE)) {
            absent.stopPolling();
        }
        return withStepDetails(observeAll());
    }

    /// Like `observeAgain`, during a wait that has lasted since `since`. What it waits for may depend on another
    /// host, so a long wait reads all of them from time to time.
    ClusterState observeDuringWait(Duration since) throws InterruptedException {
        return isWithin(ALL_HOSTS_INTERVAL, since)
                        || hostsRead.values().stream().allMatch(at -> isWithin(ALL_HOSTS_INTERVAL, at))
                ? observeAgain()
                : withStepDetails(observeAll());
    }

    private ClusterState withStepDetails(ClusterState seen) throws InterruptedException {
        if (step.isEmpty()) {
            return seen;
        }
        var read = observer.observe(absent, new Purpose.StepChecks(seen, step.get(), focus, writeTest));
        // Without a quorum, only what the bot remembers can tell whether a copy lacks writes.
        var judgesStart =
                Stream.of(step.get().before(), step.get().after()).anyMatch(CureCheck.SafeToStart.class::isInstance);
        var needsPast = (judgesStart && ClusterHealth.of(read) instanceof ClusterHealth.NoQuorum)
                || comparesVolumes(step.get());
        return needsPast ? withPast.apply(read) : read;
    }

    /// Planning has placed the data of hosts on their side of a loss. For pods, the run does that.
    private boolean comparesVolumes(Step next) {
        return plan.risk() == Risk.DISASTER
                && plan.actions(PodAction.class).findAny().isPresent()
                && Stream.of(next.before(), next.after())
                        .anyMatch(check -> check instanceof DataCheck.Covered
                                || check.details().contains(Detail.ALL_STORED_DATA));
    }

    /// Adds the data of all members that do not serve.
    ClusterState withAllData(ClusterState seen) throws InterruptedException {
        return observer.observe(absent, new Purpose.StartCheck(seen));
    }

    ClusterState withSetAsideCopy(Address host, String path, ClusterState seen) throws InterruptedException {
        return observer.observe(absent, new Purpose.SetAsideData(seen, host, path));
    }

    /// Adds to the observation the data on this step's host, which is read while nothing runs there.
    ClusterState withHostData(ClusterState seen) throws InterruptedException {
        return focus.isPresent()
                ? observer.observe(
                        absent, new Purpose.HostData(seen, focus.get().address()))
                : seen;
    }

    /// The last result of a poll may be a few seconds old, which is too old for these steps.
    private boolean decidesWhichDataServes(Mark mark, ClusterState seen) {
        var attempt = new StepAttempt(plan, mark);
        var starts = !attempt.hasNothingToUndo()
                && attempt.actions().stream()
                        .anyMatch(action -> action.effects().mayStartEtcd());
        return (starts && (mark.isUndo() || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)))
                || (attempt.step().pointOfNoReturn() && attempt.step().risk() == Risk.DISASTER);
    }

    /// Returns the lost hosts, and those whose etcd keeps a recovery waiting: it has started again without a quorum,
    /// and answers nobody until the plan stops it.
    private List<Address> findAbsent(ClusterState seen) {
        var hanging = seen.endpoints().stream()
                .filter(view -> plan.risk() == Risk.DISASTER && view.isSilent(EndpointView.Silence.TIMEOUT))
                .map(view -> view.endpoint().address())
                .filter(host -> seen.facts(host).isPresent() && RefusingMajority.isAmong(seen.endpoints(), absent));
        return Stream.concat(lostHosts(plan).stream(), hanging).toList();
    }

    /// Returns the hosts that were out of reach when a recovery or a restore was planned.
    static List<Address> lostHosts(Plan plan) {
        return lostHosts(plan.fingerprint(), plan.risk() == Risk.DISASTER);
    }

    static List<Address> lostHosts(Fingerprint planned, boolean isDisaster) {
        var facts = new FingerprintReader(planned);
        var isRecovery = isDisaster || facts.hasNoQuorum();
        var reached = facts.machineIds().keySet();
        return planned.hosts().stream()
                .filter(host -> isRecovery && !reached.contains(host))
                .toList();
    }

    /// In a disaster, a member that no endpoint shows may come back at any moment.
    private boolean needsAllHosts(Step step, ClusterState seen) {
        return step.pointOfNoReturn() && (step.risk() == Risk.DISASTER || !areAllHostsFresh(seen));
    }

    private boolean isConcurrentHostStale(Mark mark, ClusterState seen) {
        return !ConcurrentSteps.listFollowing(new StepAttempt(plan, mark), seen).stream()
                .allMatch(this::isHostFresh);
    }

    /// Whether the host of a step other than the current one was read recently enough to act there.
    boolean isHostFresh(StepAttempt concurrent) {
        return isWithin(MAX_AGE, hostsRead.get(ConcurrentSteps.hostOf(concurrent)));
    }

    /// Checks that this step's host was read recently. If the previous step was on another host, its view may date
    /// from the start of the run.
    private boolean isFocusFresh() {
        return focus.filter(host -> !isWithin(MAX_AGE, hostsRead.get(host.address())))
                .isEmpty();
    }

    private boolean areAllHostsFresh(ClusterState seen) {
        return seen.hosts().stream().allMatch(host -> isWithin(MAX_HOST_AGE, hostsRead.get(host.address())));
    }

    /// How long ago the last observation began, whatever the wall clock says.
    Duration age() {
        return clock.elapsed().minus(latestBeganAt);
    }

    /// Marks the observation as outdated, because it did not yet show what a step waits for.
    void invalidate() {
        outdated = true;
    }

    /// Notes that we are about to execute these actions.
    void beforeActions(List<Action> actions) {
        outdated = true;
        hostTouched = hostTouched
                || actions.stream().anyMatch(action -> action.effects().host().isPresent());
        touchedOnlyFiles = actions.stream().allMatch(action -> action.effects().touchesOnlyFiles());
        viewAfterAction = Optional.empty();
    }

    /// Stores the view from the SSH session that executed the action, and ended at `at`.
    void rememberHostView(HostView view, Duration at) {
        viewAfterAction = Optional.of(new ViewAfterAction(view, at));
    }

    /// Called while the step is not verified. A host action is checked on the host, but a start at the member's
    /// endpoint.
    void invalidateHost(Action action) {
        hostTouched = hostTouched
                || (action.effects().host().isPresent()
                        && action.effects().starts().isEmpty());
    }

    private ClusterState observeAgain(HostFocus host, ClusterState known) throws InterruptedException {
        if (viewAfterAction.filter(after -> isFresh(after, host)).isPresent()) {
            return observeAfterAction(viewAfterAction.get(), known);
        }
        var readsHost = hostTouched || !isWithin(MAX_AGE, hostsRead.get(host.address()));
        latestBeganAt = clock.elapsed();
        var hosts = Stream.concat(Stream.of(host), plan.focus().stream()).toList();
        var seen = observer.observe(
                absent, new Purpose.Refresh(known, hosts, readsHost ? Set.of(host.address()) : Set.of()));
        if (readsHost) {
            hostsRead.put(host.address(), clock.elapsed());
        }
        return remember(seen, readsHost);
    }

    private ClusterState observeAfterAction(ViewAfterAction after, ClusterState known) throws InterruptedException {
        hostsRead.put(after.view().address(), after.at());
        var wereAskedSince = askedAfterActionAt
                .filter(asked -> asked.compareTo(after.at()) > 0)
                .isPresent();
        if ((touchedOnlyFiles || wereAskedSince) && isLatestFresh()) {
            return remember(known.replaceHost(after.view()), true);
        }
        latestBeganAt = after.at();
        askedAfterActionAt = Optional.of(clock.elapsed());
        return remember(observer.observe(absent, new Purpose.AfterAction(known, plan.focus(), after.view())), true);
    }

    ClusterState observeAll() throws InterruptedException {
        latestBeganAt = clock.elapsed();
        var seen = observer.observe(absent, new Purpose.ForDecision(plan.focus()));
        absent.startPolling(findAbsent(seen), seen);
        seen.hosts().forEach(host -> hostsRead.put(host.address(), clock.elapsed()));
        return remember(seen, true);
    }

    private boolean isLatestFresh() {
        return isWithin(MAX_AGE, latestBeganAt);
    }

    private boolean isFresh(ViewAfterAction after, HostFocus host) {
        return after.view().address().equals(host.address()) && isWithin(MAX_AGE, after.at());
    }

    private boolean isWithin(Duration age, @Nullable Duration at) {
        return at != null && clock.elapsed().compareTo(at.plus(age)) < 0;
    }

    private ClusterState remember(ClusterState seen, boolean hostsRead) {
        latest = Optional.of(seen);
        outdated = false;
        hostTouched = hostTouched && !hostsRead;
        viewAfterAction = Optional.empty();
        return seen;
    }

    Optional<ClusterState> latest() {
        return latest;
    }

    @Override
    public void close() {
        absent.stopPolling();
        // Only this state has both the new member list and the silence of the hosts that were lost.
        latest.ifPresent(absent::noteObservation);
    }
}
