package dev.quorate.core.engine;

import dev.quorate.core.approval.Ruling;
import dev.quorate.core.command.Colloquial;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Escaped;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Suggests the commands that currently apply to users who do not know them. It starts nothing.
record Guide(Grammar grammar, Rooms rooms, Ledger ledger, Notifier notifier, Asks asks) {
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final int FEW = 3;

    /// Parses a message. One that is only overheard must use the exact grammar, not an informal phrase.
    static ParsedCommand understood(Grammar grammar, Incoming incoming) {
        var text = Escaped.line(incoming.text().replaceAll("[\\r\\n\\u00a0]+", " "));
        var parsed = grammar.parse(text);
        return parsed instanceof ParsedCommand.NotUnderstood && incoming.manner() != Incoming.Manner.OVERHEARD
                ? grammar.parse(Colloquial.command(text))
                : parsed;
    }

    /// `ask again PLAN` repeats that plan's ask, with the sender as the new asker.
    Optional<ParsedCommand> askedAgain(Incoming incoming) {
        return Colloquial.Intent.AGAIN
                .in(incoming.text())
                .flatMap(digest -> ledger.recorded(digest, rooms.clusters(incoming)))
                .map(run -> run.request().plan().ask())
                .map(ask -> new ParsedCommand.Wanted(
                        ask.runbook(), Optional.of(ask.cluster()), ask.slots(), ask.reason(), false));
    }

    /// `is prod ok?` asks about the cluster that it names.
    ParsedCommand inNamedCluster(Incoming incoming, ParsedCommand parsed) {

        var words = Stream.of(incoming.text().split("[\\s,?!]+")).toList();
        var named = rooms.clusters(incoming).stream()
                .filter(name -> words.stream().skip(1).anyMatch(name.value()::equalsIgnoreCase))
                .toList();
        var cluster = named.stream().findFirst().filter(_ -> named.size() == 1);
        if (parsed instanceof ParsedCommand.Inquiry(var question, var given, var member) && given.isEmpty()) {
            var isCluster = member.map(Target::word)
                    .flatMap(word -> cluster.filter(name -> name.value().equalsIgnoreCase(word)));
            return new ParsedCommand.Inquiry(question, cluster, member.filter(_ -> isCluster.isEmpty()));
        }
        return parsed instanceof ParsedCommand.Question(var kind, var given, var word) && given.isEmpty()
                ? new ParsedCommand.Question(kind, cluster, word)
                : parsed;
    }

    /// Whether these words may be meant to stop a run. Silence would look like acceptance, also if they are overheard.
    boolean wouldHalt(Incoming incoming) {
        return Stream.of(Colloquial.Intent.HALT, Colloquial.Intent.TAKE_BACK)
                        .anyMatch(intent -> intent.in(incoming.text()).isPresent())
                && open(incoming).anyMatch(run -> run.state() == RunState.RUNNING);
    }

    void help(Incoming incoming) {
        var few = fitting(incoming);
        notifier.offer(
                incoming.place(),
                new Notice.Answered("Now: " + String.join(", ", few) + "\n" + grammar.help(""), Notice.Audience.ASKER),
                few);
    }

    void answer(Incoming incoming, ParsedCommand.NotUnderstood parsed) throws InterruptedException {
        var refusal = parsed.refusal();
        for (var intent : Colloquial.Intent.values()) {
            var about = intent.in(incoming.text());
            if (about.isPresent()) {
                refusal = notifier.refusalFor(incoming.place()).isPresent()
                        ? refusal
                        : adviceFor(incoming, intent, about.get());
            }
        }
        var named = QUOTED.matcher(refusal.instead())
                .results()
                .map(found -> found.group(1))
                .filter(command -> !command.equals("help")
                        && Colloquial.mayBeButton(command)
                        && !(grammar.parse(command) instanceof ParsedCommand.NotUnderstood))
                .distinct()
                .limit(FEW)
                .toList();
        notifier.offer(
                incoming.place(),
                new Notice.Refused(refusal, Notice.Audience.ASKER),
                named.isEmpty() && !parsed.command() ? fitting(incoming) : named);
    }

    private Refusal adviceFor(Incoming incoming, Colloquial.Intent intent, String about) throws InterruptedException {
        return switch (intent) {
            case FIX -> fix(incoming, about);
            case RESTART ->
                no("I restart one member at a time.", "Say `restart member X`; `health` shows who is down.");
            case YES ->
                each(
                        open(incoming, about).filter(run -> run.state() == RunState.WAITING),
                        "An approval names the plan that you have read.",
                        run -> approving(incoming, run));
            case TAKE_BACK -> each(open(incoming, about), "Say what is to end.", run -> ending(incoming, run));
            case HALT -> each(open(incoming, about), "That word stops nothing.", Guide::halting);
            case GO_ON -> each(open(incoming, about), "That word starts nothing.", run -> continuing(incoming, run));
            case AGAIN -> no("No plan in this room has that digest.", "Ask `status`.");
        };
    }

    private static String approving(Incoming incoming, Progress run) {
        return isAsker(incoming, run)
                ? "Your plan " + run.digest().brief() + " " + run.request().needs(run.votes()) + "."
                : say(Ruling.approval(run.request(), run.votes()), run);
    }

    /// A typed `abort` asks for no confirmation, so the advice says what it would undo.
    private static String ending(Incoming incoming, Progress run) {
        var plan = run.digest().brief();
        if (run.state() == RunState.WAITING) {
            return say(isAsker(incoming, run) ? "withdraw " + plan : "deny " + plan + " because ...", run);
        }
        return run.choices().isEmpty()
                ? halting(run)
                : "Plan " + plan + " has halted." + HaltedRunText.ofAbort(run) + " If you want that, say `abort " + plan
                        + "`."
                        + onward(run)
                                .map(order -> " To go on instead, say `" + order + "`.")
                                .orElse("");
    }

    private static String halting(Progress run) {
        var plan = run.digest().brief();
        if (run.state() == RunState.WAITING) {
            return "Plan " + plan + " has not begun. It does nothing until it is approved.";
        }
        return run.choices().isEmpty()
                ? say("stop " + plan, run) + " It stops before its next step, and undoes nothing."
                : "Plan " + plan + " has halted already. It does nothing until somebody says so.";
    }

    private static String continuing(Incoming incoming, Progress run) {
        var plan = run.digest().brief();
        return run.state() == RunState.WAITING
                ? approving(incoming, run)
                : onward(run)
                        .map(order -> say(order, run))
                        .orElse("Plan " + plan + ": " + run.word() + ". `brief " + plan + "` says what comes next.");
    }

    /// Returns the order that continues a halted run. Some runs can only be aborted.
    private static Optional<String> onward(Progress run) {
        return run.choices().stream()
                .filter(choice -> !choice.equals("abort"))
                .findFirst()
                .map(choice -> choice + " " + run.digest().brief());
    }

    private static boolean isAsker(Incoming incoming, Progress run) {
        return run.request().origin().accounts().contains(incoming.account().toString());
    }

    private static String say(String command, Progress run) {
        return "Say `" + command + "` for " + run.request().plan().title() + ", asked by "
                + run.request().asker() + ".";
    }

    /// Tries planning a replacement. That is refused if there is a milder fix, and the refusal names the fix.
    private Refusal fix(Incoming incoming, String member) throws InterruptedException {
        var command = "replace member " + member;
        if (member.matches("it|etcd|cluster")
                || !(grammar.parse("preview " + command) instanceof ParsedCommand.Wanted wanted)) {
            return no("That depends on what is wrong.", "Ask `health`: it names the cure.");
        }
        return switch (rooms.find(incoming, wanted.cluster())) {
            case Rooms.No(var refusal) -> refusal;
            case Rooms.One(var queue) ->
                asks.plan(wanted, "nobody", queue) instanceof Refusal milder
                        ? milder
                        : no("I see no milder cure for " + member + " than a new member.", "Say `" + command + "`.");
        };
    }

    private static Refusal each(Stream<Progress> runs, String why, Function<Progress, String> line) {
        var lines = runs.map(line).collect(Collectors.joining("\n"));
        return lines.isEmpty() ? no("No plan waits for that here.", "Ask `health` or `status`.") : no(why, lines);
    }

    private List<String> fitting(Incoming incoming) {
        var clusters = rooms.clusters(incoming);
        var ofRuns = open(incoming)
                .limit(1)
                .flatMap(run -> Stream.of(
                        "brief",
                        (run.state() == RunState.WAITING ? "recheck " : "status ")
                                + run.digest().brief()));
        var questions = clusters.size() > 1
                ? clusters.stream().map(name -> "health on " + name)
                : Stream.of("health", "members");
        return Stream.of(ofRuns, questions, Stream.of("status"))
                .flatMap(commands -> commands)
                .limit(FEW)
                .toList();
    }

    private Stream<Progress> open(Incoming incoming) {
        return rooms.clusters(incoming).stream().flatMap(cluster -> ledger.open(cluster).stream());
    }

    /// `plan` is the beginning of a digest, or empty for all.
    private Stream<Progress> open(Incoming incoming, String plan) {
        return open(incoming).filter(run -> run.digest().hex().startsWith(plan));
    }

    private static Refusal no(String why, String instead) {
        return new Refusal("I did nothing.", why, instead);
    }
}
