package dev.quorate.core.engine;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.intake.AckHandler;
import dev.quorate.core.intake.Autocompleter;
import dev.quorate.core.intake.BotQuestionHandler;
import dev.quorate.core.intake.ClusterQuestionHandler;
import dev.quorate.core.intake.CommandDispatcher;
import dev.quorate.core.intake.CommandGuide;
import dev.quorate.core.intake.CommandOffers;
import dev.quorate.core.intake.DirectMessageFilter;
import dev.quorate.core.intake.DuplicateClusterGuard;
import dev.quorate.core.intake.HintHandler;
import dev.quorate.core.intake.InboxTracker;
import dev.quorate.core.intake.IncidentLookup;
import dev.quorate.core.intake.InquiryHandler;
import dev.quorate.core.intake.MessageAnswerer;
import dev.quorate.core.intake.MessageReceiver;
import dev.quorate.core.intake.MessageThrottle;
import dev.quorate.core.intake.OtherChatAdvice;
import dev.quorate.core.intake.PageLinkHandler;
import dev.quorate.core.intake.PlanExpiry;
import dev.quorate.core.intake.PlanRequestHandler;
import dev.quorate.core.intake.PostmortemHandler;
import dev.quorate.core.intake.QuietHandler;
import dev.quorate.core.intake.RecheckHandler;
import dev.quorate.core.intake.RecordContinuity;
import dev.quorate.core.intake.RoomDirectory;
import dev.quorate.core.intake.RunControlHandler;
import dev.quorate.core.intake.RunResumer;
import dev.quorate.core.intake.VoteHandler;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.RequestPlanner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.recording.AdviceMemory;
import dev.quorate.core.recording.CheckpointSender;
import dev.quorate.core.recording.EndpointChooser;
import dev.quorate.core.recording.KnownMembersStore;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.OpenRuns;
import dev.quorate.core.recording.ReturnedKeysChecker;
import dev.quorate.core.recording.RevisionTracker;
import dev.quorate.core.recording.RunActivity;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.recording.StoreOutage;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.ApproverVerifier;
import dev.quorate.core.runner.ManagedCluster;
import dev.quorate.core.runner.RunContext;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.watch.IncidentRecorder;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.core.watch.Watch;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.core.watch.polling.WatchEnvironment;
import dev.quorate.core.watch.polling.WatchStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The engine that all chats talk to: messages go in, notices come out. Each message is answered on its own thread, so
/// that questions are answered while a run is under way.
public final class Engine implements MessageHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration ANSWER_GRACE = Duration.ofSeconds(5);

    private final Grammar grammar;
    private final Autocompleter autocompleter;
    private final EndpointChooser endpointChooser;
    private final Notifier notifier;
    private final RunRecorder recorder;
    private final RevisionTracker revisionTracker;
    private final RoomDirectory rooms;
    private final VoteHandler votes;

    private final People people;
    private final MessageAnswerer answerer;
    private final MessageReceiver receiver;
    private final Store store;
    private final RunResumer runResumer;
    private final Watch watch;
    private final WatchSettings watchSettings;
    private final PageLinkHandler page;
    private final Clock clock;
    private final AtomicBoolean shuttingDown = new AtomicBoolean();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final KeyWorkQueue keyWork;
    private volatile SnapshotProvider snapshots = SnapshotProvider.NONE;

    public Engine(EngineParts parts, WatchSettings watchSettings, PagingTargets paging) {
        this.watchSettings = watchSettings;
        clock = parts.clock();
        people = parts.people();
        store = parts.store();
        var policy = parts.policy();
        grammar = new Grammar(parts.runbooks());
        var readers = parts.clusters().stream().map(ManagedCluster::reader).toList();
        notifier = new Notifier(store.outbox(), clock, readers);
        endpointChooser = EndpointChooser.forClusters(readers);
        recorder = new RunRecorder(
                store.auditRecord(), notifier, endpointChooser, new CheckpointSender(parts.witness(), notifier), clock);
        var approvers = new ApproverVerifier(people, notifier);
        keyWork = new KeyWorkQueue(clock);
        var planning = new PlanFactory(parts.runbooks(), keyWork);
        revisionTracker = new RevisionTracker(store, recorder.lineages(), clock);
        var members = new KnownMembersStore(store.outbox(), store.revisions());
        readers.forEach(members::restore);
        var context = new RunContext(
                recorder,
                approvers,
                store,
                planning::plannerWithoutReads,
                clock,
                shuttingDown::get,
                revisionTracker,
                members,
                name -> snapshots.scheduleState(name));
        rooms = new RoomDirectory(parts.clusters().stream()
                .map(cluster -> new RunQueue(cluster, context))
                .toList());
        autocompleter = new Autocompleter(grammar, rooms, recorder);
        var otherChats = new OtherChatAdvice(rooms, people, notifier, approvers);
        var expiry = new PlanExpiry(clock);
        var duplicates = new DuplicateClusterGuard(rooms, recorder, clock);
        votes = new VoteHandler(rooms, duplicates, recorder, notifier, people, approvers, otherChats, expiry, clock);
        recorder.beforeChange(votes::voidWaitingPlans);

        var returnedKeys =
                new ReturnedKeysChecker(revisionTracker, store.auditRecord(), () -> snapshots, keyWork, clock);
        UnaryOperator<ClusterState> remembering = seen -> {
            var cluster = rooms.findQueue(seen.name()).orElseThrow().cluster();
            var scheduled = seen.withSchedule(snapshots.scheduleState(seen.name()));
            var withPast = addHandedOver(returnedKeys.addHistoryAndSave(scheduled, cluster));
            return members.follow(OpenRuns.addTo(withPast, recorder), cluster);
        };
        var watchStore = new WatchStore(store.outbox());
        var quiets = new QuietPeriods(watchStore, clock);
        var incidents = new IncidentRecorder(store.incidents(), recorder::openRuns, clock);
        incidents.onPlanAdded(notifier::nameIncident);
        recorder.onProposed(run -> {
            incidents.addPlan(run);
            incidents.flush();
        });

        var adviceMemory = new AdviceMemory(recorder);
        var environment = new WatchEnvironment(
                remembering,
                name -> snapshots.scheduleState(name),
                name -> OpenRuns.listFor(name, recorder),
                recorder::entries,
                name -> rooms.findQueue(name).orElseThrow().expectedDisruption(),
                planning::plannerWithoutReads,
                (place, incident) -> {
                    adviceMemory.remember(incident.cluster(), incident.report(), clock.now());
                    notifier.tellIncident(place, incident);
                },
                watchStore,
                people,
                clock);
        watch = new Watch(clusters(), watchSettings, environment, quiets, incidents, paging);
        // Questions and plans complete their observation here, so that both know the same of lost data.
        UnaryOperator<ClusterState> withHistory = seen -> adviceMemory.addTo(watch.addHostReadings(
                remembering.apply(seen.withExam(seen.exam().withPast(watch.past(seen.name()))))));
        page = new PageLinkHandler(rooms, people, approvers, notifier);
        var pastIncidents = new IncidentLookup(store.incidents(), rooms, recorder);
        var botQuestions = new BotQuestionHandler(
                grammar,
                rooms,
                recorder,
                notifier,
                people,
                policy,
                clock,
                watch,
                page,
                pastIncidents,
                new PostmortemHandler(rooms, pastIncidents, notifier));
        var clusterQuestions = new ClusterQuestionHandler(
                planning,
                rooms,
                notifier,
                people,
                new Observer(clock),
                withHistory,
                adviceMemory,
                recorder,
                () -> snapshots,
                clock);
        var hints = new HintHandler(planning, rooms, recorder, clusterQuestions, clock);
        var dispatch = new CommandDispatcher(
                new CommandGuide(
                        grammar,
                        rooms,
                        recorder,
                        notifier,
                        hints,
                        new CommandOffers(grammar, rooms, recorder, notifier, pastIncidents, hints, clock)),
                notifier,
                new DirectMessageFilter(rooms, people),
                approvers,
                otherChats,
                botQuestions,
                clusterQuestions,
                new InquiryHandler(
                        rooms,
                        recorder,
                        notifier,
                        pastIncidents,
                        endpointChooser,
                        clusterQuestions,
                        botQuestions,
                        clock),
                new PlanRequestHandler(
                        new RequestPlanner(
                                planning, () -> snapshots, withHistory, watch, recorder, policy, store.disk(), clock),
                        rooms,
                        duplicates,
                        recorder,
                        notifier,
                        endpointChooser,
                        people,
                        policy,
                        clusterQuestions,
                        clock),
                new RecheckHandler(rooms, recorder, notifier, clock),
                votes,
                new RunControlHandler(rooms, recorder, notifier, people, policy, approvers, otherChats, expiry, clock),
                new QuietHandler(rooms, recorder, notifier, people, policy, watch, quiets, clock),
                new AckHandler(people, rooms, notifier, watch));
        answerer = new MessageAnswerer(
                new InboxTracker(store.inbox(), notifier, clock), dispatch, notifier, store.outbox());
        var throttle = new MessageThrottle(parts.rateLimit(), people, clock);
        receiver = new MessageReceiver(throttle, answerer, threads, shuttingDown::get);
        runResumer = new RunResumer(rooms, recorder, votes, policy, parts.people(), notifier, expiry, clock);
    }

    private List<ClusterReader> clusters() {
        return rooms.queues().stream().map(RunQueue::cluster).toList();
    }

    /// Sets the chats to answer through. Call it before `recover`, which posts messages.
    public void connect(List<ChatPort> chats) {
        notifier.connect(chats);
    }

    /// Continues with what the bot before a reload knew of a failing store. Call it before `recover`.
    public void connect(StoreOutage outage) {
        notifier.connect(outage);
    }

    /// Lets `page` give out links. Without this call it says that the page is off.
    public void connect(SignInLinks signInLinks) {
        page.enable(signInLinks);
    }

    /// Reads the audit record, reports the state of open runs in their rooms, handles any `stop` sent in the
    /// meantime, and continues the runs that need no person. Then answers the messages left unanswered at shutdown,
    /// in order of arrival and before anything new. Chats must start listening only afterwards.
    public void recover(RecordContinuity continuity) {
        rooms.queues().forEach(queue -> revisionTracker.preload(queue.name()));
        watch.resumeIncidents();
        var left = new ArrayList<IncomingMessage>();
        runResumer.resumeAll(continuity, () -> left.addAll(receiver.recoverAndApplyStops(continuity)));
        receiver.answerBacklog(left);
    }

    /// Start it after `recover`, so that it knows the open runs.
    public Watch watch() {
        return watch;
    }

    /// Recovers from a record about whose past nothing is known.
    public void recover() {
        recover(RecordContinuity.UNKNOWN);
    }

    /// Adds a warning about the bot itself to `status`, for as long as there is one.
    public void addStatusWarning(Supplier<Optional<String>> warning) {
        notifier.addWarning(warning);
    }

    /// Observes every cluster once, so that the first request does not wait for class loading, handshakes and
    /// logins. Returns one log sentence per cluster. Open runs are first reported after this.
    public List<String> observeAtStart() throws InterruptedException {
        var observed = new Observer(clock).observeAtStart(clusters());
        observed.forEach(revisionTracker::noteFirstHosts);
        return observed.stream().map(StatusHeadline::of).toList();
    }

    /// Closes expired plans, resumes runs that stalled because the store failed, and stops retired hosts that are
    /// back. Call it about once a second. A late call cannot allow a late approval, because each vote checks the
    /// time itself.
    public void runPeriodicTasks() {
        if (notifier.outage().recheck(store.outbox()).isPresent()) {
            return;
        }
        answerer.applyHeldStops();
        votes.closeExpiredPlans();
        votes.applyRecordedVotes();
        runResumer.resumeAbandoned();
        for (var queue : rooms.queues()) {
            // Simulated time would race ahead of another thread.
            queue.stopReturnedHosts(
                    clock.isRealTime() ? threads : Runnable::run,
                    text -> announce(queue.inventory().rooms(), text));
        }
        handleStoredMessages();
    }

    @Override
    public void handle(IncomingMessage typed) {
        receiver.receive(typed);
    }

    /// Tries the store, and tells every room once that it refuses writes, or takes them again. Call it every few
    /// seconds.
    public void checkStore() {
        notifier.outage().check(store).ifPresent(text -> {
            for (var room : rooms.allRooms()) {
                notifier.tellUnstored(new Place(room, "announcement"), new Notice.Answered(text));
            }
        });
    }

    /// Answers messages that were stored but not started, because another bot on the same store received them.
    /// With several bots, call it several times a second.
    public void handleStoredMessages() {
        receiver.answerUnclaimed();
    }

    /// Answers from memory, and waits for nothing.
    public RunActivity activity() {
        return recorder.activity();
    }

    /// The endpoint that the commands of this run's card point at.
    public Url chooseEndpoint(RunProgress progress) {
        return endpointChooser.chooseEndpoint(progress);
    }

    /// Whole commands that begin with what was typed.
    public List<String> complete(String typed) {
        return grammar.complete(typed);
    }

    /// All commands, for chats that have forms for them.
    public List<CommandForm> listCommands() {
        return grammar.listCommandForms();
    }

    /// Suggests values for a form field of this kind, from what is known, without an observation.
    ///
    /// - `cluster`: the cluster filled in on the same form
    public List<CompletionItem> suggestValues(Phrase.Kind kind, String room, Optional<String> cluster, String typed) {
        return autocompleter.suggest(kind, room, cluster, typed);
    }

    /// Returns the clusters with a room in this account's chat, with their open plans and runs; none for an unknown
    /// account.
    public SequencedMap<String, List<Card>> openCardsByCluster(People.Account account) {
        var clusters = new LinkedHashMap<String, List<Card>>();
        for (var queue : rooms.queues()) {
            if (people.findByAccount(account).isPresent()
                    && queue.roomIn(account.chat()).isPresent()) {
                var cards = recorder.openRuns(queue.name()).stream().map(run -> Card.of(run, chooseEndpoint(run)));
                clusters.put(queue.name().value(), cards.toList());
            }
        }
        return clusters;
    }

    private ClusterState addHandedOver(ClusterState seen) {
        var needsNoRestore = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && seen.lineage().continuity().openBreak().isEmpty();
        return needsNoRestore
                ? seen
                : seen.withSchedule(seen.schedule().withHandedOver(snapshots.findHandedOver(seen.name())));
    }

    /// Creates the scheduler of snapshots, and lets observations and restores use it.
    public <P extends SnapshotProvider> P attachSnapshots(Function<SnapshotScheduler.Context, P> factory) {
        var snapshotScheduler = factory.apply(new SnapshotScheduler.Context(
                recorder::openRuns,
                cluster -> revisionTracker.readLineage(
                        rooms.findQueue(cluster).orElseThrow().inventory()),
                watchSettings::notifiesAbout,
                (cluster, text) -> rooms.findQueue(cluster)
                        .ifPresent(queue -> announce(queue.inventory().rooms(), text))));
        snapshots = snapshotScheduler;
        return snapshotScheduler;
    }

    /// Posts the text to every configured room.
    public void announce(String text) {
        announce(rooms.allRooms(), text);
    }

    private void announce(Collection<String> recipients, String text) {
        recipients.forEach(room -> notifier.tell(new Place(room, "announcement"), new Notice.Answered(text)));
    }

    /// Lets each run finish its current action and park, and the answers in progress end. Returns false if a run did
    /// not park in time.
    public boolean parkRunsForShutdown(Duration within) {
        shuttingDown.set(true);
        rooms.queues().forEach(RunQueue::stopPolls);
        var deadline = clock.elapsed().plus(within);
        var answersUntil = clock.elapsed().plus(ANSWER_GRACE);
        try {
            for (var queue : rooms.queues()) {
                var left = deadline.minus(clock.elapsed());
                if (!queue.awaitIdle(left.isNegative() ? Duration.ZERO : left)) {
                    return false;
                }
            }
            receiver.awaitAnswers(() -> answersUntil.minus(clock.elapsed()));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Interrupts all answers in progress and waits for them, so that none is using the store when it is closed next.
    /// `parkRunsForShutdown` waits for running runs.
    @Override
    public void close() {
        shuttingDown.set(true);
        rooms.queues().forEach(RunQueue::stopPolls);
        watch.close();
        threads.shutdownNow();
        keyWork.close();
        if (!Deadline.after(TERMINATION_TIMEOUT).awaitTermination(threads)) {
            LOG.warn("something is still being answered while I close");
        }
    }
}
