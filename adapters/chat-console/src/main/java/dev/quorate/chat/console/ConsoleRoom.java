package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A room: who is in it, its last lines, and the cards that are open. Everybody in it gets every line, in
/// one order, and in the form that they may read.
final class ConsoleRoom {
    /// The number of recent lines that a client gets when it joins.
    static final int BACKLOG_LINES = 500;

    private static final int MAX_OPEN_CARDS = 100;
    private static final int MAX_SHOWN_RUNS = 1000;

    private final LongSupplier lineNumbers;
    private final Optional<WebPageAddress> page;
    private final Deque<RoomLine> backlog = new ArrayDeque<>();
    private final SequencedMap<RunId, OpenCard> open = new LinkedHashMap<>();
    private final SequencedSet<RunId> shownRuns = new LinkedHashSet<>();

    /// The findings that each open notice of the watch has shown last, by its id.
    private final Map<String, Set<ShownFinding>> shownFindings = new HashMap<>();

    private final List<Reader> readers = new ArrayList<>();

    /// A client in the room. `isListed` says whether it is a person of the configuration.
    record Reader(SendQueue queue, boolean isListed, Predicate<String> ownsThread) {}

    /// An open card and the line number of its first copy. It is serialized only for clients that join, because nobody
    /// else reads it and a whole plan is long.
    private record OpenCard(long number, CardJson card) {
        String json() {
            return RoomLine.write(number, card.toPlanJson());
        }
    }

    /// A call that cannot wait for the hosts has its findings without their cures.
    private record ShownFinding(Code code, Subject subject, boolean hasCure) {}

    ConsoleRoom(LongSupplier lineNumbers, Optional<WebPageAddress> page) {
        this.page = page;
        this.lineNumbers = lineNumbers;
    }

    synchronized void postNotice(Place place, Notice notice, MemberNames names, Instant at) {
        var json = new NoticeJson(at, place, page);
        if (notice instanceof Notice.CardShown(var card)) {
            // Each event of a run updates its card, and hashing a long plan every time would slow the run.
            var known = open.get(card.run());
            var shown = known == null
                    ? new CardJson(card, json)
                    : new CardJson(card, known.card().digest(), json);
            broadcast(shown.toJson(markShown(card.run())));
            trackOpenCard(card, shown);
            return;
        }
        var isNew = notice instanceof Notice.Incident incident && markShown(incident);
        if (NoticeForms.forStranger(notice).equals(notice)) {
            json.render(notice, isNew, names).forEach(line -> broadcast(addPodName(line)));
        } else {
            postInForms(place, notice, form -> json.render(form, isNew, names).getFirst());
        }
    }

    /// The asker's form goes to one connection, and never into the backlog.
    private void postInForms(Place place, Notice notice, Function<Notice, ObjectNode> render) {
        var number = lineNumbers.getAsLong();
        var write = render.andThen(line -> RoomLine.write(number, line));
        var line = new RoomLine(
                number, write.apply(NoticeForms.forListed(notice)), write.apply(NoticeForms.forStranger(notice)));
        addToBacklog(line);
        for (var reader : readers) {
            var isAsker = reader.isListed() && reader.ownsThread().test(place.thread());
            reader.queue().put(isAsker ? write.apply(notice) : line.jsonFor(reader));
        }
    }

    /// A line of a pod's log has the pod's DNS name as its `host`, and gets its own name as `pod`.
    private ObjectNode addPodName(ObjectNode line) {
        var host = line.path("host").asText();
        var card = host.isEmpty() ? null : open.get(new RunId(line.path("run").asText()));
        var pod = card == null ? host : PodNames.of(card.card().card().plan()).shorten(host);
        return pod.equals(host) ? line : line.put("pod", pod);
    }

    /// Relays a client's message to the other clients. It is not kept: what matters comes back as a notice.
    synchronized void relayToOthers(SendQueue speaker, ObjectNode line) {
        var json = RoomLine.write(lineNumbers.getAsLong(), line);
        readers.stream().map(Reader::queue).filter(other -> other != speaker).forEach(other -> other.put(json));
    }

    /// Sends the welcome, the lines missed since the line `after`, and from then on every line.
    synchronized void join(Reader reader, String welcome, Optional<Long> after) {
        var sendQueue = reader.queue();
        sendQueue.put(welcome);
        if (after.isEmpty() && !backlog.isEmpty()) {
            var oldest = backlog.getFirst().number();
            open.values().stream().filter(card -> card.number() < oldest).forEach(card -> sendQueue.put(card.json()));
        }
        var seen = after.orElse(0L);
        backlog.stream().filter(line -> line.number() > seen).forEach(line -> sendQueue.put(line.jsonFor(reader)));
        readers.add(reader);
    }

    synchronized void leave(SendQueue sendQueue) {
        readers.removeIf(reader -> reader.queue() == sendQueue);
    }

    private void broadcast(ObjectNode line) {
        var roomLine = RoomLine.of(lineNumbers.getAsLong(), line);
        addToBacklog(roomLine);
        readers.forEach(reader -> reader.queue().put(roomLine.jsonFor(reader)));
    }

    private void addToBacklog(RoomLine line) {
        backlog.addLast(line);
        if (backlog.size() > BACKLOG_LINES) {
            backlog.removeFirst();
        }
    }

    private boolean markShown(RunId run) {
        var isNew = shownRuns.add(run);
        if (shownRuns.size() > MAX_SHOWN_RUNS) {
            shownRuns.removeFirst();
        }
        return isNew;
    }

    /// Returns whether the notice has a finding that its last version lacked.
    private boolean markShown(Notice.Incident incident) {
        var findings = incident.report().findings().stream()
                .filter(Finding::matters)
                .map(one ->
                        new ShownFinding(one.code(), one.subject(), !one.cures().isEmpty()))
                .collect(Collectors.toSet());
        var before = switch (incident.stage()) {
            case BEGUN, CHANGED -> shownFindings.put(incident.id(), findings);
            case REPLACED, OVER -> shownFindings.remove(incident.id());
        };
        return before == null || !before.containsAll(findings);
    }

    /// Keeps an open card's newest copy at the position of its first, so that a busy room still shows it.
    private void trackOpenCard(Card card, CardJson json) {
        if (card.state().isOver()) {
            open.remove(card.run());
            return;
        }
        var known = open.get(card.run());
        var number = known == null ? backlog.getLast().number() : known.number();
        open.put(card.run(), new OpenCard(number, json));
        if (open.size() > MAX_OPEN_CARDS) {
            open.pollFirstEntry();
        }
    }
}
