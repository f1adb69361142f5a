package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.LogFileContent.Piece;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.Slice;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The journal of a host during one attempt at a step. Only an excerpt is kept here: the outbox entries stay in the
/// outbox until the file with all lines is uploaded.
final class PendingHostLog {
    /// This many first lines are shown, and as many last ones.
    private static final int EXCERPT_LINES = 20;
    private static final int PAGE_SIZE = 500;

    /// Limits the gaps, the errors and the milestones that are kept from the hidden middle lines, each on their own.
    private static final int MAX_REMARKS = 10;

    private final Notice.HostLines source;
    private final List<Long> entries = new ArrayList<>();
    private final List<String> first = new ArrayList<>();
    private final Deque<String> lastLines = new ArrayDeque<>();
    private final List<String> middle = new ArrayList<>();
    private final Set<String> gapKinds = new HashSet<>();
    private final Set<String> errorKinds = new HashSet<>();
    private final Set<String> milestoneKinds = new HashSet<>();
    private final Instant firstEntryTime;
    private Instant lastEntryTime;
    private long lines;
    private long droppedLines;
    private long characterCount;
    private boolean isSpilled;

    /// The outbox entry that ended the step; 0 while the step is running.
    private long stepEndEntry;

    /// Whether the live log is up to date.
    boolean isShown;

    /// True when no more edits are due.
    boolean isFinished;

    Instant nextEditAt = Instant.MIN;

    PendingHostLog(OutboxEntry first, Notice.HostLines source) {
        this.source = source;
        firstEntryTime = first.at();
        lastEntryTime = first.at();
    }

    /// Each host and each attempt at a step has a name of its own, so that no journal replaces another's message.
    String name() {
        return source.run() + "/" + firstEntry() + "/" + source.host();
    }

    Notice.HostLines source() {
        return source;
    }

    void add(OutboxEntry entry, Notice.HostLines output, Optional<Slice> slice) {
        entries.add(entry.number());
        lastEntryTime = entry.at();
        lines += slice.map(Slice::receivedLines).orElse((long) output.lines().size());
        droppedLines += slice.map(Slice::left).orElse(0L);
        isSpilled |= slice.isPresent();
        isShown = false;
        output.lines().forEach(this::add);
    }

    private void add(String line) {
        characterCount += line.length();
        if (first.size() < EXCERPT_LINES && !isSpilled) {
            first.add(line);
            return;
        }
        lastLines.addLast(line);
        if (lastLines.size() > EXCERPT_LINES) {
            var hidden = lastLines.removeFirst();
            if (isWorthKeeping(hidden)) {
                middle.add(hidden);
            }
        }
    }

    private boolean isWorthKeeping(String line) {
        if (OutputGapMarker.isMarker(line)) {
            return addKind(gapKinds, line);
        }
        return HostOutputLayout.isError(line)
                ? addKind(errorKinds, line)
                : HostOutputLayout.isMilestone(line) && addKind(milestoneKinds, line);
    }

    private static boolean addKind(Set<String> kinds, String line) {
        return kinds.size() < MAX_REMARKS && kinds.add(HostOutputLayout.similarityKey(line));
    }

    /// Marks the step as ended by this outbox entry. Later entries belong to another attempt.
    void markStepEnded(long entry) {
        stepEndEntry = entry;
    }

    boolean hasStepEnded() {
        return stepEndEntry > 0;
    }

    long stepEndEntry() {
        return stepEndEntry;
    }

    boolean acceptsEntry(OutboxEntry entry) {
        return !hasStepEnded() || entry.number() < stepEndEntry;
    }

    List<Long> entries() {
        return List.copyOf(entries);
    }

    long firstEntry() {
        return entries.getFirst();
    }

    long lastEntry() {
        return entries.getLast();
    }

    List<String> lastLines() {
        var some = excerptLines();
        return some.subList(Math.max(0, some.size() - EXCERPT_LINES), some.size());
    }

    /// Returns the first and last lines, or all if they are few. Between them go errors, milestones and gaps.
    List<String> excerptLines() {
        var some = new ArrayList<>(first);
        some.addAll(middle);
        if (droppedLines > 0) {
            some.add(OutputGapMarker.of(droppedLines + " lines were dropped; read the journal on the host"));
        }
        some.addAll(lastLines);
        return List.copyOf(some);
    }

    /// Whether most of the journal is stored outside the outbox entries.
    boolean isSpilled() {
        return isSpilled;
    }

    /// Counts the characters that are in outbox entries.
    long characterCount() {
        return characterCount;
    }

    long lineCount() {
        return lines;
    }

    Instant firstEntryTime() {
        return firstEntryTime;
    }

    Instant lastEntryTime() {
        return lastEntryTime;
    }

    /// All lines that are in outbox entries.
    HostJournal readAllLines(DeliveryContext<?> context) {
        var all = new ArrayList<String>();
        readPieces(context).forEach(piece -> {
            if (piece instanceof Piece.InOutbox(var said)) {
                all.addAll(said);
            }
        });
        return new HostJournal(source, all);
    }

    /// Returns the whole journal as pieces, read from the outbox entries.
    List<Piece> readPieces(DeliveryContext<?> context) {
        var all = new ArrayList<Piece>();
        var after = firstEntry() - 1;
        while (after < lastEntry()) {
            var page = context.outbox().pending(context.dialect().chat(), after, PAGE_SIZE);
            if (page.isEmpty()) {
                break;
            }
            for (var entry : page) {
                var notice = entry.outgoing().notice();
                if (entry.number() > lastEntry()) {
                    break;
                }
                if (notice instanceof Notice.HostLines output && belongsTo(output)) {
                    all.add(new Piece.InOutbox(output.lines()));
                } else if (notice instanceof Notice.HostSpill(var shown, var slice) && belongsTo(shown)) {
                    all.add(new Piece.InSpool(slice));
                }
            }
            after = page.getLast().number();
        }
        return all;
    }

    boolean belongsTo(Notice.HostLines output) {
        return output.run().equals(source.run())
                && output.mark().equals(source.mark())
                && output.host().equals(source.host());
    }
}
