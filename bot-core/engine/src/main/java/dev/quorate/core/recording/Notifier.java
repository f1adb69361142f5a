package dev.quorate.core.recording;

import dev.quorate.core.command.CommandButton;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends notices to the chat of a place. A live chat gets them immediately. A chat that can be unreachable, and users
/// of other bots, get them through the outbox. A failing chat never fails a run. Pods and members get their
/// names here.
public final class Notifier {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private final Map<String, ChatPort> chats = new ConcurrentHashMap<>();
    private final List<Supplier<Optional<String>>> warnings = new CopyOnWriteArrayList<>();

    /// The watch's threads that went past the outbox. Their later turns must take the same way, to stay in order.
    private final Set<String> sentWithoutOutbox = ConcurrentHashMap.newKeySet();

    private final Outbox outbox;
    private final Clock clock;
    private final PodNameShortener shortener;
    private final List<ClusterReader> clusters;
    private volatile StoreOutage outage = new StoreOutage();

    public Notifier(Outbox outbox, Clock clock, List<? extends ClusterReader> clusters) {
        this.clusters = List.copyOf(clusters);
        shortener = new PodNameShortener(PodNames.ofClusters(clusters.stream().map(ClusterReader::inventory)));
        this.outbox = outbox;
        this.clock = clock;
    }

    public void connect(List<ChatPort> ports) {
        ports.forEach(port -> chats.put(port.chat(), port));
    }

    public void connect(StoreOutage known) {
        outage = known;
    }

    public StoreOutage outage() {
        return outage;
    }

    /// The chat whose accounts are of this kind.
    public Optional<ChatPort> chatForAccounts(String accounts) {
        return chats.values().stream()
                .filter(chat -> chat.ownsAccounts(accounts))
                .findFirst();
    }

    public Optional<ChatPort> chatAt(Place place) {
        return Optional.ofNullable(chats.get(place.chat()));
    }

    /// Checks whether users of other bots share this place and wait for the answer.
    public boolean isShared(Place place) {
        return chats.get(place.chat()) instanceof ChatPort.Shared;
    }

    /// Whether a script may be waiting there for its answer.
    public boolean isLive(Place place) {
        return chats.get(place.chat()) instanceof ChatPort.Live;
    }

    /// Checks whether the run's lines are seen at this place. A script reads only its thread; people read their room.
    public boolean isRunVisibleAt(RunProgress run, Place place) {
        return run.places().stream()
                .anyMatch(shown ->
                        isLive(place) ? shown.equals(place) : shown.room().equals(place.room()));
    }

    /// Whether a chat of ours has this place.
    public boolean hasChatFor(Place place) {
        return chats.containsKey(place.chat());
    }

    public void addWarning(Supplier<Optional<String>> warning) {
        warnings.add(warning);
    }

    /// Returns what is wrong with the bot itself at the moment.
    public List<String> listWarnings() {
        var failures = chats.values().stream()
                .flatMap(chat -> Stream.concat(describeReceiveFailure(chat).stream(), chat.listWarnings().stream()));
        var others = warnings.stream().flatMap(warning -> warning.get().stream());
        return Stream.concat(outage.warning().stream(), Stream.concat(failures.sorted(), others))
                .toList();
    }

    private static Optional<String> describeReceiveFailure(ChatPort chat) {
        return chat.receiveFailure().map(why -> "I cannot receive messages from " + chat.chat() + ": " + why);
    }

    /// Why nothing is answered at this place at the moment. May take seconds.
    public Optional<Refusal> refusalFor(Place place) {
        return chatAt(place).flatMap(chat -> chat.refusalFor(place));
    }

    /// Checks that the sender of this message can read the whole plan in their chat. If the run is not shown in that
    /// chat, any chat that shows it will do. May take seconds.
    public PlanCheck checkPlanShown(RunProgress run, IncomingMessage incoming) {
        var own = run.placeIn(incoming.place().chat());
        if (own.isPresent()) {
            return checkPlanShown(run, own.get(), incoming.isFromCard());
        }
        var failed = new ArrayList<PlanCheck>();
        for (var place : run.places()) {
            var check = checkPlanShown(run, place, false);
            if (check instanceof PlanCheck.Shown) {
                return check;
            }
            failed.add(check);
        }
        return failed.getFirst();
    }

    private PlanCheck checkPlanShown(RunProgress run, Place place, boolean isFromCard) {
        try {
            return chatAt(place)
                    .map(chat -> chat.checkPlanShown(run.run(), isFromCard))
                    .orElseGet(() -> new PlanCheck.NotShown("no chat shows it"));
        } catch (RuntimeException e) {
            LOG.error("{} cannot say whether the plan of {} can be read", place.chat(), run.run(), e);
            return new PlanCheck.NotShown("I cannot check whether it is still there");
        }
    }

    /// Checks whether this chat has ever shown the whole plan. If the run is not shown there, any chat will do.
    public boolean hasShownPlan(RunProgress run, String chat) {
        return run.placeIn(chat).map(List::of).orElseGet(run::places).stream()
                .flatMap(place -> chatAt(place).stream())
                .anyMatch(shown -> shown.showsWholePlan(run.run()));
    }

    /// Returns the outbox entries to write together with the event that these notices describe.
    List<Outbox.Outgoing> outboxEntries(List<Place> places, List<Notice> notices) {
        return places.stream()
                .filter(this::usesOutbox)
                .flatMap(place -> notices.stream().map(notice -> toOutgoing(place, notice)))
                .toList();
    }

    /// A script at a terminal reads from which address a log line comes.
    private Outbox.Outgoing toOutgoing(Place place, Notice notice) {
        return new Outbox.Outgoing(
                place,
                isLive(place) ? shortener.shorten(notice) : memberNames().addTo(shortener.shortenWithSource(notice)));
    }

    /// A notice does not say which cluster it is about, so an address is named only if all its clusters agree.
    private MemberNames memberNames() {
        var all = new HashMap<String, String>();
        for (var cluster : clusters) {
            var names = new HashMap<>(cluster.names().memberNames().byHost());
            cluster.inventory().hosts().forEach(host -> names.putIfAbsent(host.value(), ""));
            names.forEach((host, name) -> all.merge(host, name, MemberNames::keepIfSame));
        }
        return new MemberNames(all);
    }

    private boolean usesOutbox(Place place) {
        return isShared(place) || chats.get(place.chat()) instanceof ChatPort.Queued;
    }

    /// Delivers notices that are already recorded with their outbox entries. One failing chat does not affect others.
    void sendRecordedNotices(List<Place> places, List<Notice> notices) {
        places.forEach(place -> sendRecordedNotices(place, notices));
    }

    private void sendRecordedNotices(Place place, List<Notice> notices) {
        switch (chats.get(place.chat())) {
            case null -> {
                var texts = notices.stream().map(Notice::text).toList();
                LOG.warn("no chat serves {}; not told: {}", place.room(), texts);
            }
            case ChatPort.Live live -> notices.forEach(notice -> showLive(live, place, notice));
            case ChatPort.Queued queued -> wakeSender(queued);
            case ChatPort other -> throw unknownChatKind(other);
        }
    }

    /// Sends a notice that is not part of the audit record. For a chat that can be unreachable it is first written
    /// to the outbox, unless the store refuses writes.
    public void tell(Place place, Notice notice) {
        switch (chats.get(place.chat())) {
            case null -> LOG.warn("no chat serves {}; not told: {}", place.room(), notice.text());
            case ChatPort.Shared shared -> {
                showLive(shared, place, notice);
                forwardToOtherBots(place, notice);
            }
            case ChatPort.Live live -> showLive(live, place, notice);
            case ChatPort.Queued queued -> {
                if (outage.summary().isPresent() || !tryEnqueue(queued, place, notice)) {
                    tellUnstored(place, notice);
                }
            }
            case ChatPort other -> throw unknownChatKind(other);
        }
    }

    private boolean tryEnqueue(ChatPort.Queued chat, Place place, Notice notice) {
        try {
            outbox.put(clock.now(), List.of(toOutgoing(place, notice)));
        } catch (AuditRecord.StoreException e) {
            outage.noteFailure(e);
            return false;
        }
        wakeSender(chat);
        return true;
    }

    /// Sends a notice past the outbox, after all others that went this way.
    public void tellUnstored(Place place, Notice notice) {
        if (chats.get(place.chat()) instanceof ChatPort.Queued queued) {
            queued.tellUnstored(place, toOutgoing(place, notice).notice());
        } else {
            tell(place, notice);
        }
    }

    /// Sends a message of the watch, even if the store cannot be written.
    public void tellIncident(Place place, Notice.Incident incident) {
        var message = place.room() + " " + incident.alarm();
        if (!(chats.get(place.chat()) instanceof ChatPort.Queued queued)) {
            tell(place, incident);
        } else if (sentWithoutOutbox.contains(message)
                || outage.summary().isPresent()
                || !tryEnqueue(queued, place, incident)) {
            sentWithoutOutbox.add(message);
            tellUnstored(place, incident);
        }
    }

    /// Says in the threads of a run which incident it belongs to. What is over at once has no thread.
    public void nameIncident(RunProgress run, Incident incident) {
        var text = "Plan " + run.digest().brief() + " belongs to incident "
                + incident.id().shortId() + ", which began at "
                + Utc.day(incident.opened().since()) + ".";
        var notice =
                new Notice.Reported(run.run().value(), Report.of(List.of(Report.Row.text(text))), Notice.Audience.ROOM);
        run.places().stream()
                .filter(place -> !run.state().isOver() && !isLive(place))
                .forEach(place -> tell(place, notice));
    }

    /// Sends an answer whose text gives these times. A terminal shows them as they are, in UTC.
    public void tell(Place place, Notice answer, List<Instant> times) {
        var text = answer.text();
        var given = times.stream()
                .distinct()
                .filter(time -> text.contains(Utc.clock(time)))
                .toList();
        tell(place, isLive(place) || given.isEmpty() ? answer : new Notice.Timed(answer, given));
    }

    public void answerInRoom(IncomingMessage incoming, String text) {
        tell(incoming.place(), new Notice.Answered(text));
    }

    public void answerAsker(IncomingMessage incoming, String text) {
        tell(incoming.place(), new Notice.Answered(text, Notice.Audience.ASKER));
    }

    /// Answers in this room, and repeats the text in the other rooms of a cluster.
    public void answerInAllRooms(IncomingMessage incoming, List<String> rooms, String text) {
        answerInRoom(incoming, text);
        rooms.stream()
                .filter(room -> !room.equals(incoming.place().room()))
                .forEach(room -> tell(new Place(room, ""), new Notice.Answered(text)));
    }

    public void refuseInRoom(IncomingMessage incoming, Refusal refusal) {
        tell(incoming.place(), new Notice.Refused(refusal));
    }

    public void refuseToAsker(IncomingMessage incoming, Refusal refusal) {
        tell(incoming.place(), new Notice.Refused(refusal, Notice.Audience.ASKER));
    }

    /// Refuses a typed command in the room, which has read it, and a click only to its sender.
    public void refuse(IncomingMessage incoming, Refusal refusal) {
        var isClick = incoming.delivery()
                .filter(id -> id.startsWith("click/") || id.startsWith("form/"))
                .isPresent();
        tell(incoming.place(), new Notice.Refused(refusal, isClick ? Notice.Audience.ASKER : Notice.Audience.ROOM));
    }

    /// Posts the notice with these buttons, where the chat has buttons.
    public void tellWithButtons(Place place, Notice notice, List<CommandButton> buttons, Instant... times) {
        var commands = buttons.stream().map(CommandButton::command).toList();
        var offered = isLive(place) || commands.isEmpty() ? notice : new Notice.Offered(notice.text(), commands);
        tell(place, offered, List.of(times));
    }

    /// Passes on to other bots a notice that local users already have. If the store fails here, this bot loses its
    /// leadership. The delivered message then counts as interrupted, and the next leader reports that.
    private void forwardToOtherBots(Place place, Notice notice) {
        try {
            outbox.put(clock.now(), List.of(toOutgoing(place, notice)));
        } catch (AuditRecord.StoreException e) {
            LOG.warn("not told in {} at other bots: {}", place.room(), notice.text(), e);
        }
    }

    /// Reports an internal failure. The store is tried first: one that is nearly full could take the report, and then
    /// stall its sender.
    public void reportFailure(Place place, String run, String text) {
        var _ = outage.probe(outbox);
        tell(place, new Notice.Broken(run, text));
    }

    private void showLive(ChatPort.Live chat, Place place, Notice notice) {
        try {
            chat.showNotice(place, shortener.shorten(notice), memberNames());
        } catch (RuntimeException e) {
            LOG.error("{} did not take a notice for {}", place.chat(), place.room(), e);
        }
    }

    private static void wakeSender(ChatPort.Queued chat) {
        try {
            chat.wakeSender();
        } catch (RuntimeException e) {
            LOG.error("{} did not come for its outbox entries; they wait", chat.chat(), e);
        }
    }

    private static IllegalStateException unknownChatKind(ChatPort chat) {
        return new IllegalStateException(chat.chat() + " is neither a live chat nor one with an outbox");
    }
}
