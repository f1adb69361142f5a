package dev.quorate.deploy.cli;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The person who asks for the repair in a rehearsal. They speak from a chat of their own, so the real chat is never
/// asked about an account that it does not have. The votes that they see are printed.
final class SimulatedColleague implements ChatPort.Live {
    static final People.Account ACCOUNT = People.Account.ofId("simulated", "simulated-colleague");
    static final Place PLACE = new Place("simulated:desk", "rehearsal");

    private final MessageHandler engine;
    private final Consumer<String> printer;
    private final Set<String> sentCommands = new HashSet<>();
    private final Set<Notice.Incident.Stage> seenStages = ConcurrentHashMap.newKeySet();

    SimulatedColleague(MessageHandler engine, Consumer<String> printer) {
        this.engine = engine;
        this.printer = printer;
    }

    void sendOnce(String command) {
        if (sentCommands.add(command)) {
            engine.handle(IncomingMessage.addressed(ACCOUNT, PLACE, command));
        }
    }

    /// Ends a run that would otherwise wait for a person.
    void cancelRun(RunProgress run) {
        var plan = run.digest().brief();
        var isOwn = run.place().equals(PLACE);
        switch (run.state()) {
            case WAITING -> sendOnce(isOwn ? "withdraw " + plan : "deny " + plan + " because the rehearsal is over");
            case STOPPED, NEEDS_PERSON -> sendOnce("abort " + plan);
            case RUNNING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> {}
        }
    }

    /// Whether the watch has told its rooms of an incident in this stage.
    boolean hasSeen(Notice.Incident.Stage stage) {
        return seenStages.contains(stage);
    }

    @Override
    public String chat() {
        return PLACE.chat();
    }

    @Override
    public void showNotice(Place place, Notice notice) {
        if (notice instanceof Notice.Incident incident) {
            seenStages.add(incident.stage());
        } else if (notice instanceof Notice.VoteCast || notice instanceof Notice.Refused) {
            notice.text().lines().forEach(printer);
        }
    }
}
