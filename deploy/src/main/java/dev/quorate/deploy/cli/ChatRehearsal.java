package dev.quorate.deploy.cli;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.delivery.channel.QuorumPictureSender;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.RehearsalCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.deploy.chats.ChatService;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.cli.RehearsalCalls.Call;
import dev.quorate.deploy.cli.io.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Plays one failure and its repair in a real chat, with the adapter, the watch, the engine and the approval rules of
/// `serve`. It is given only the chat's settings, so it can reach neither a real cluster nor the real store.
final class ChatRehearsal implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration CHAT_TIMEOUT = Duration.ofMinutes(2);

    /// Longer than a plan waits for its approval.
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(20);

    /// A chat recognizes a message by its number in the outbox. A random start above this one keeps our messages apart
    /// from those of a real bot, and of earlier rehearsals.
    private static final int MIN_OUTBOX_NUMBER = 1_000_000_000;

    private enum Ending {
        DONE(ExitCode.GOOD, "Your approval counted, and the simulated member was replaced."),
        NOT_CONNECTED(ExitCode.BAD, "Nothing was posted, because the bot cannot receive the chat's events."),
        NOT_SHOWN(ExitCode.TIMED_OUT, "The plan did not appear in the channel."),
        DENIED(ExitCode.BAD, "The plan was denied, so the repair did not run."),
        EXPIRED(ExitCode.TIMED_OUT, "The plan expired without an approval that counted."),
        UNFINISHED(ExitCode.BAD, "Your approval counted, but the simulated repair did not finish."),
        INTERRUPTED(ExitCode.BAD, "The rehearsal was interrupted.");

        private final int exitCode;
        private final String text;

        Ending(int exitCode, String text) {
            this.exitCode = exitCode;
            this.text = text;
        }
    }

    private final RehearsalCalls calls = new RehearsalCalls();
    private final Store store = createStore();
    private final RehearsalPeople people;
    private final RehearsalHandover handover;
    private final Runnable failure;
    private final ChatService service;
    private final Place room;
    private final Clock clock;
    private final Consumer<String> printer;
    private final Engine engine;
    private final SimulatedColleague colleague;
    private final ChatService.Connection connection;

    ChatRehearsal(ChatService service, Place room, RehearsalHandover handover, Clock clock, Consumer<String> printer)
            throws IOException {
        this.handover = handover;
        this.service = service;
        this.room = room;
        this.clock = clock;
        this.printer = printer;
        people = new RehearsalPeople(handover.personName());
        var cluster = new RehearsalCluster(RehearsalBot.NAME, 3, clock);
        failure = () -> cluster.wipeMemberData(2);
        var inventory = cluster.inventory(List.of(room.room(), SimulatedColleague.PLACE.room()));
        engine = RehearsalBot.createEngine(cluster, inventory, people, store, clock);
        colleague = new SimulatedColleague(engine, printer);
        var decorator = new RehearsalDecorator(room, calls);
        var dependencies = new ChatService.Dependencies(
                store, (_, _) -> people.listSpeakerIds(), engine::chooseEndpoint, clock, Optional.empty(), decorator);
        connection = service.connect(dependencies, () -> engine);
        engine.connect(List.of(colleague, connection.chat()));
        engine.recover();
    }

    private static Store createStore() {
        var memory = new MemoryAuditRecord()
                .toStoreNumberedAfter(ThreadLocalRandom.current().nextInt(MIN_OUTBOX_NUMBER, 2 * MIN_OUTBOX_NUMBER));
        return Store.of(memory.auditRecord(), new ButtonlessOutbox(memory.outbox()), memory.inbox())
                .withIncidents(memory.incidents());
    }

    /// Prints the report however the rehearsal ends, and returns the exit code.
    int run() {
        Ending ending;
        try {
            ending = openConnection() ? playRepair() : Ending.NOT_CONNECTED;
        } catch (InterruptedException _) {
            ending = Ending.INTERRUPTED;
        }
        var isDelivered =
                closeCards(ending == Ending.DONE && !calls.hasFailure() ? CHAT_TIMEOUT : RehearsalBot.MAX_WAIT);
        return printReport(ending, isDelivered);
    }

    private boolean openConnection() throws InterruptedException {
        try {
            connection.open(this::receiveMessage);
        } catch (RuntimeException e) {
            calls.addRefusal(Call.CONNECT, String.valueOf(e.getMessage()), "");
            return false;
        }
        printer.accept("Connecting to " + connection.title() + ". Ctrl-C ends the rehearsal, and prints its report.");
        var isConnected =
                await(CHAT_TIMEOUT, () -> connection.chat().receiveFailure().isEmpty());
        if (isConnected) {
            calls.addSuccess(Call.CONNECT);
        }
        return isConnected;
    }

    private void receiveMessage(IncomingMessage incoming) {
        if (incoming.place().room().equals(room.room())) {
            calls.addSuccess(incoming.isInteraction() ? Call.INTERACTION : Call.MESSAGE);
            people.addSpeaker(incoming.account());
            engine.handle(incoming);
        }
    }

    /// Lets a member die before the eyes of the watch, and waits until the channel has the call. If that fails, the
    /// plan will not appear either, and the report names the reason.
    private void playFailure() throws InterruptedException {
        engine.watch().runOneRound();
        printer.accept("etcd on 10.0.1.2 dies, and its disk is wiped. The bot tells the channel why.");
        failure.run();
        engine.watch().start();
        var _ = await(RehearsalBot.MAX_WAIT, () -> colleague.hasSeen(Notice.Incident.Stage.BEGUN));
        var invitation =
                "Before you approve, mention me and ask `" + String.join("` or `", RehearsalBot.QUESTIONS) + "`";
        awaitDelivery();
        engine.announce("A simulated colleague will now ask for the repair. " + invitation);
        awaitDelivery();
    }

    /// A chat may send a card before the messages that were written earlier.
    private void awaitDelivery() throws InterruptedException {
        var _ = await(RehearsalBot.MAX_WAIT, () -> isDelivered() || calls.hasFailure());
    }

    private boolean isDelivered() {
        return store.outbox().pending(room.chat(), 0, 1).isEmpty();
    }

    private Ending playRepair() throws InterruptedException {
        playFailure();
        printer.accept("A simulated colleague asks: " + RehearsalBot.REQUEST);
        colleague.sendOnce(RehearsalBot.REQUEST);
        if (!awaitRepair(CHAT_TIMEOUT, run -> connection.chat().showsWholePlan(run.run()))) {
            return Ending.NOT_SHOWN;
        }
        listWarnings().forEach(printer);
        var plan = findRepair().orElseThrow().digest().brief();
        var how = service.hasButtons() ? "Click Approve there, or mention" : "Mention";
        printer.accept("Mention the bot, and try two questions: " + String.join("  ", RehearsalBot.QUESTIONS));
        printer.accept("The plan is in the channel. " + how + " the bot and type: approve " + plan);
        var _ = awaitRepair(RUN_TIMEOUT, run -> run.state().isOver());
        var state = findRepair().orElseThrow().state();
        if (state == RunState.DONE) {
            var _ = await(RehearsalBot.MAX_WAIT, () -> colleague.hasSeen(Notice.Incident.Stage.OVER));
        }
        return switch (state) {
            case DONE -> Ending.DONE;
            case DENIED -> Ending.DENIED;
            case WAITING, EXPIRED -> Ending.EXPIRED;
            case RUNNING, PAUSED, NEEDS_PERSON, STOPPED, FAILED, VOID -> Ending.UNFINISHED;
        };
    }

    /// Ends the open runs, so that no card keeps its buttons. Returns whether the chat has got every message.
    private boolean closeCards(Duration timeout) {
        printer.accept("Waiting for the last messages to reach " + connection.title() + ".");
        try {
            return await(timeout, () -> {
                var runs = listRuns();
                runs.forEach(colleague::cancelRun);
                return runs.stream().allMatch(run -> run.state().isOver())
                        && isDelivered()
                        && runs.stream().noneMatch(this::isPicturePending);
            });
        } catch (InterruptedException _) {
            return false;
        }
    }

    private boolean isPicturePending(RunProgress run) {
        return store.outbox()
                .metadata(room.chat(), QuorumPictureSender.metadataKey(run.run()))
                .equals(Optional.of(QuorumPictureSender.PENDING));
    }

    private int printReport(Ending ending, boolean isDelivered) {
        connection.chat().receiveFailure().ifPresent(why -> calls.addTransientError(Call.CONNECT, why));
        for (var run : store.auditRecord().runs()) {
            store.auditRecord().entries(run).forEach(entry -> calls.addLookup(entry.event()));
        }
        var lines = new ArrayList<>(List.of("", ending.text));
        if (!isDelivered) {
            lines.add("Some messages did not reach the channel. If a card still has buttons, they do nothing.");
        }
        lines.addAll(calls.formatLines(service.hasButtons()));
        lines.addAll(listWarnings());
        findRepair().stream()
                .flatMap(run -> Vote.approvals(run.votes()).stream())
                .findFirst()
                .ifPresent(vote -> {
                    lines.add("");
                    lines.addAll(handover.describe(People.Account.of(vote.account())));
                });
        lines.add("");
        var hasPassed = ending == Ending.DONE && isDelivered && !calls.hasFailure();
        lines.add("next: " + chooseNextStep(hasPassed));
        lines.forEach(printer);
        return ending == Ending.DONE && !hasPassed ? ExitCode.BAD : ending.exitCode;
    }

    private List<String> listWarnings() {
        return connection.chat().listWarnings().stream()
                .map(text -> CheckLine.warn(text, "").format())
                .toList();
    }

    private String chooseNextStep(boolean hasPassed) {
        var page = "docs/start/" + room.chat() + ".md";
        if (hasPassed) {
            return "run the command above";
        }
        if (calls.hasFailure()) {
            return "correct what failed (" + page + "), and run this command again";
        }
        if (people.listSpeakerIds().isEmpty()) {
            return "no event arrived. If you did vote, compare the app's settings with " + page
                    + ", and stop any other bot with these tokens. Then run this command again";
        }
        return "run this command again, approve the plan, and let it finish";
    }

    private List<RunProgress> listRuns() {
        return store.auditRecord().runs().stream()
                .map(store.auditRecord()::entries)
                .map(RunProgress::of)
                .toList();
    }

    /// People in the room may ask for plans of their own.
    private Optional<RunProgress> findRepair() {
        return listRuns().stream()
                .filter(run -> run.place().equals(SimulatedColleague.PLACE))
                .findFirst();
    }

    private boolean awaitRepair(Duration timeout, Predicate<RunProgress> condition) throws InterruptedException {
        return await(timeout, () -> findRepair().filter(condition).isPresent());
    }

    private boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        var deadline = clock.elapsed().plus(timeout);
        while (!condition.getAsBoolean()) {
            if (clock.elapsed().compareTo(deadline) >= 0) {
                return false;
            }
            clock.pause(POLL_INTERVAL);
            engine.runPeriodicTasks();
        }
        return true;
    }

    @Override
    public void close() {
        connection.close();
        engine.close();
    }
}
