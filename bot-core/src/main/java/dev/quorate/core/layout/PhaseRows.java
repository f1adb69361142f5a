package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
/// The steps of a card: a row for each phase, in which each step has its number and its label.

public record PhaseRows(Card card) {
    public enum Status {
        PENDING(""),
        DONE("done"),
        NOW("now"),
        NEXT("next"),
        HALTED("needs a person"),
        FAILED("failed"),
        UNDOING("being undone"),
        UNDONE("undone, unless skipped"),
        UNFINISHED("not finished"),
        NOT_RUN("not run");

        private final String words;

        Status(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /// Steps that read the same, apart from their hosts, share one entry.
    private record Entry(int first, int last, String words, List<String> hosts, boolean isFinal, Status status) {
        boolean isLike(Entry next) {
            return words.equals(next.words) && status == next.status && !isFinal && !next.isFinal;
        }

        Entry and(Entry next) {
            var all = Stream.concat(hosts.stream(), next.hosts.stream())
                    .distinct()
                    .toList();
            return new Entry(first, next.last, words, all, false, status);
        }
    }

    Row of(Phase phase) {
        var entries = entries(phase);
        var status = entries.getFirst().status();
        var isAlike = entries.stream().allMatch(entry -> entry.status() == status)
                && (status == Status.DONE || status == Status.NOT_RUN || status == Status.UNDONE);
        var label = !isAlike
                ? phase.title()
                : status == Status.DONE
                        ? Symbols.DONE + " " + phase.title()
                        : phase.title() + " (" + status.words + ")";
        return new Row(
                label,
                entries.stream().map(entry -> line(phase, entry, !isAlike)).toList());
    }

    private List<Entry> entries(Phase phase) {
        var plan = card.plan();
        var entries = new ArrayList<Entry>();
        for (var number = phase.first(); number <= phase.last(); number++) {
            var label = StepLabel.of(plan, number);
            var entry = new Entry(
                    number, number, label.words(), label.host().stream().toList(), isFinal(number), status(number));
            entries.add(
                    !entries.isEmpty() && entries.getLast().isLike(entry)
                            ? entries.removeLast().and(entry)
                            : entry);
        }
        return entries;
    }

    private Line line(Phase phase, Entry entry, boolean withStatus) {
        var isSaid = entry.hosts().isEmpty() || phase.host().isPresent() || worksOnOneHost();
        var line = Line.of(entry.first() + (entry.last() > entry.first() ? "-" + entry.last() : "") + " "
                + entry.words() + (isSaid ? "" : " on " + Amounts.list(entry.hosts())));
        if (entry.isFinal()) {
            line = line.and(" ").andBold("(no way back)");
        }
        if (!withStatus || entry.status() == Status.PENDING) {
            return line;
        }
        return entry.status() == Status.DONE
                ? line.and(" " + Symbols.DONE)
                : line.and(" ").andBold("(" + entry.status().words + ")");
    }

    /// The title of such a plan names the host.
    private boolean worksOnOneHost() {
        var plan = card.plan();
        var hosts = plan.steps().stream()
                .filter(step -> step.risk() != Risk.READ_ONLY)
                .flatMap(step -> step.effects().host().stream())
                .distinct()
                .toList();
        return hosts.size() == 1 && plan.title().contains(hosts.getFirst().value());
    }

    /// Whether there is no undo for this step.
    public boolean isFinal(int number) {
        return Stakes.isFinal(card.plan().step(number));
    }

    public Status status(int number) {
        if (card.state() == RunState.WAITING) {
            return Status.PENDING;
        }
        if (card.state().over() && number > card.verified() + 1) {
            return Status.NOT_RUN;
        }
        return card.mark().isBack() ? onTheWayBack(number) : onTheWay(number);
    }

    private Status onTheWay(int number) {
        if (number <= card.verified()) {
            return Status.DONE;
        }
        if (number != card.mark().step()) {
            return Status.PENDING;
        }
        return switch (card.state()) {
            case RUNNING -> Status.NOW;
            case PAUSED, STOPPED -> Status.NEXT;
            case NEEDS_PERSON -> Status.HALTED;
            case FAILED -> Status.FAILED;
            case WAITING, DONE, DENIED, EXPIRED, VOID -> Status.PENDING;
        };
    }

    private Status onTheWayBack(int number) {
        if (number == card.mark().step() && card.state().underWay()) {
            return Status.UNDOING;
        }
        if (number > card.verified()) {
            return card.state().over() ? Status.UNFINISHED : Status.PENDING;
        }
        var hasUndo = card.plan().step(number).undo() instanceof Undo.By;
        return number > card.mark().step() && hasUndo ? Status.UNDONE : Status.DONE;
    }
}
