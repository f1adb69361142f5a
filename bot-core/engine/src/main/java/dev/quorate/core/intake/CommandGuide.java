package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.InformalDecision;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.text.TextEscaper;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out what a message means, and advises people who do not know the commands. It starts nothing.
public record CommandGuide(
        Grammar grammar,
        RoomDirectory rooms,
        RunRecorder recorder,
        Notifier notifier,
        HintHandler hints,
        CommandOffers offers) {

    private static final String STOPPED_NOTHING = "Your message does not stop a run or deny a plan.";

    /// Parses a message. One that is only overheard must use the exact grammar.
    static ParsedCommand parse(Grammar grammar, IncomingMessage incoming) {
        var line = toOneLine(incoming);
        return incoming.manner() == IncomingMessage.Addressing.OVERHEARD
                ? grammar.parse(line)
                : FreeTextParser.parseCommand(grammar, line);
    }

    private static String toOneLine(IncomingMessage incoming) {
        return TextEscaper.escapeLine(incoming.text().replaceAll("[\\r\\n\\u00a0]+", " "));
    }

    /// Returns what the message asks of the bot, or empty if it is talk among people.
    Optional<ParsedCommand> interpret(IncomingMessage incoming) {
        var parsed = parseAskAgain(incoming).orElseGet(() -> parse(grammar, incoming));
        var freeTextParser = new FreeTextParser(grammar, knownNames(incoming));
        if (incoming.manner() == IncomingMessage.Addressing.OVERHEARD) {
            return freeTextParser
                    .findUnaddressedObjection(parsed, incoming.text())
                    .filter(objection ->
                            findConcernedRuns(incoming, objection).findAny().isPresent())
                    .map(ParsedCommand.class::cast)
                    .or(() -> Optional.of(parsed)
                            .filter(_ -> freeTextParser.isMeantForBot(parsed, toOneLine(incoming))
                                    || mayMeanStop(incoming)));
        }
        return Optional.of(freeTextParser.interpret(parsed, incoming.text()));
    }

    /// `ask again PLAN` repeats that plan's request, with the sender as the new asker.
    private Optional<ParsedCommand> parseAskAgain(IncomingMessage incoming) {
        return InformalDecision.AGAIN
                .matchPlanId(incoming.text())
                .flatMap(digest -> recorder.findNewestRun(digest, rooms.clusters(incoming)))
                .map(run -> run.plan().ask())
                .map(ask -> new ParsedCommand.PlanRequest(
                        ask.runbook(), Optional.of(ask.cluster()), ask.slots(), ask.reason(), false));
    }

    private KnownNames knownNames(IncomingMessage incoming) {
        var hosts = rooms.queuesFor(incoming).stream().flatMap(CommandGuide::knownHosts);
        return new KnownNames(
                rooms.clusters(incoming),
                hosts.toList(),
                () -> openRuns(incoming).findAny().isPresent());
    }

    /// The members of the latest observation, then the configured hosts that had none.
    private static Stream<KnownNames.Host> knownHosts(RunQueue queue) {
        var members = queue.lastMembers();
        var others = queue.inventory().hosts().stream()
                .filter(host -> members.stream().noneMatch(member -> member.isAt(host)))
                .map(host -> KnownNames.Host.of(queue.name(), host.value(), host.value()));
        var own = members.stream().sorted(Comparator.comparing(Member::where)).map(member -> {
            var label = Autocompleter.memberLabel(member, members);
            return KnownNames.Host.of(
                    queue.name(),
                    label,
                    member.where(),
                    member.name(),
                    member.id().hex());
        });
        return Stream.concat(own, others);
    }

    /// Whether these words may be meant to stop a run. Silence would look like acceptance, also if they are overheard.
    private boolean mayMeanStop(IncomingMessage incoming) {
        return Stream.of(InformalDecision.HALT, InformalDecision.TAKE_BACK)
                        .anyMatch(decision ->
                                decision.matchPlanId(incoming.text()).isPresent())
                && openRuns(incoming).anyMatch(run -> run.state() == RunState.RUNNING);
    }

    /// Unknown words may be meant against a plan.
    void answer(IncomingMessage incoming, ParsedCommand.Unsure unsure) throws InterruptedException {
        var caution = unsure.mayObject()
                ? openRuns(incoming)
                        .map(run -> howToEnd(incoming, run))
                        .collect(Collectors.joining("\n", STOPPED_NOTHING + " If you object to one:\n", ""))
                : "";
        offers.answer(incoming, unsure, caution);
    }

    void answer(IncomingMessage incoming, ParsedCommand.NotUnderstood parsed) throws InterruptedException {
        // Advice names members and plans, which a room that cannot be trusted must not learn.
        var doubt = notifier.refusalFor(incoming.place());
        if (doubt.isPresent()) {
            notifier.refuseToAsker(incoming, doubt.get());
            return;
        }
        var text = incoming.text();
        var advice = InformalDecision.of(text)
                .map(meant -> adviceFor(incoming, meant, meant.matchPlanId(text).orElseThrow()));
        if (advice.isPresent()) {
            tell(incoming, new ParsedCommand.NotUnderstood(advice.get(), parsed.command(), parsed.buttons()));
        } else if (isMistypedOrder(incoming)) {
            tell(incoming, parsed);
        } else {
            var named = new FreeTextParser(grammar, knownNames(incoming)).findNamedMembers(text);
            tell(incoming, hints.fitToCluster(incoming, parsed, named));
        }
    }

    void answer(IncomingMessage incoming, ParsedCommand.MemberNeeded needed) throws InterruptedException {
        tell(incoming, hints.askForMember(incoming, needed));
    }

    /// Whoever means to stop a run with `stop node2` cannot wait for an observation.
    private boolean isMistypedOrder(IncomingMessage incoming) {
        return grammar.beginsWithOrder(toOneLine(incoming))
                && openRuns(incoming).anyMatch(run -> run.state() == RunState.RUNNING);
    }

    private void tell(IncomingMessage incoming, ParsedCommand.NotUnderstood hint) {
        notifier.tellWithButtons(
                incoming.place(),
                new Notice.Refused(hint.refusal(), Notice.Audience.ASKER),
                hint.buttons().isEmpty() && !hint.command() ? offers.suggestButtons(incoming) : hint.buttons());
    }

    /// Names the open plans, and the command that ends each. It advises nothing else for a host.
    void answer(IncomingMessage incoming, ParsedCommand.Objection objection) {
        var concerned = findConcernedRuns(incoming, objection).toList();
        var lines = (concerned.isEmpty() ? openRuns(incoming) : concerned.stream())
                .map(run -> howToEnd(incoming, run))
                .collect(Collectors.joining("\n"));
        var refusal = lines.isEmpty()
                ? Refusal.hint(
                        RefusalCode.NOTHING_TO_DO,
                        "No plan is open here, so there is nothing to stop.",
                        "Your message does not block later plans. If somebody asks for one, deny it on its card.")
                : Refusal.hint(RefusalCode.NOT_UNDERSTOOD, STOPPED_NOTHING, lines);
        notifier.tellWithButtons(
                incoming.place(),
                new Notice.Refused(refusal, Notice.Audience.ASKER),
                CommandButton.forCommands(List.of("status")));
    }

    /// The open plans with a step on a host that the objection names, or all if it names none.
    private Stream<RunProgress> findConcernedRuns(IncomingMessage incoming, ParsedCommand.Objection objection) {
        return openRuns(incoming)
                .filter(run -> objection.hosts().isEmpty()
                        || run.plan().steps().stream()
                                .flatMap(step -> Stream.concat(
                                        Stream.of(step.target()), step.effects().host().map(Address::value).stream()))
                                .anyMatch(host -> objection.hosts().contains(host.toLowerCase(Locale.ROOT))));
    }

    private Refusal adviceFor(IncomingMessage incoming, InformalDecision decision, String plan) {
        return switch (decision) {
            case YES ->
                adviseOnEach(
                        openRuns(incoming, plan).filter(run -> run.state() == RunState.WAITING),
                        "An approval must name its plan.",
                        run -> howToApprove(incoming, run),
                        "No plan waits for approval here.");
            case TAKE_BACK ->
                adviseOnEach(
                        openRuns(incoming, plan),
                        "Which plan?",
                        run -> howToEnd(incoming, run),
                        "No plan is open here. Of a run that has ended, I can undo only writes of keys: `changes"
                                + " PREFIX` lists them.");
            case HALT ->
                adviseOnEach(
                        openRuns(incoming, plan),
                        "Only `stop` stops a run.",
                        CommandGuide::howToStop,
                        "No run is under way here.");
            case GO_ON ->
                adviseOnEach(
                        openRuns(incoming, plan),
                        "To continue, name the plan.",
                        run -> howToContinue(incoming, run),
                        "No plan is open here.");
            case AGAIN ->
                Refusal.hint(
                        RefusalCode.UNKNOWN_PLAN,
                        "No plan in this room has that id.",
                        "Say `history` to see recent plans.");
        };
    }

    private static String howToApprove(IncomingMessage incoming, RunProgress run) {
        return isAsker(incoming, run)
                ? "Your plan " + run.digest().brief() + " " + run.request().describeNeededVotes(run.votes()) + "."
                : suggestCommand(ApprovalDecision.approveCommand(run.request(), run.votes()), run);
    }

    /// A typed `abort` asks for no confirmation, so the advice says what it would undo.
    private static String howToEnd(IncomingMessage incoming, RunProgress run) {
        var plan = run.digest().brief();
        if (run.state() == RunState.WAITING) {
            return suggestCommand(isAsker(incoming, run) ? "withdraw " + plan : "deny " + plan + " because ...", run);
        }
        if (run.choices().isEmpty()) {
            return howToStop(run);
        }
        var onward = continueCommand(run).map(command -> " To continue instead, say `" + command + "`.");
        return "Plan " + plan + ", \"" + run.plan().title() + "\", has halted." + HaltedRunText.describeAbort(run)
                + " If you want that, say `abort " + plan + "`." + onward.orElse("");
    }

    private static String howToStop(RunProgress run) {
        var plan = run.digest().brief();
        if (run.state() == RunState.WAITING) {
            return "Plan " + plan + " has not begun. It does nothing until it is approved.";
        }
        return run.choices().isEmpty()
                ? "The run will stop before its next step, and nothing will be undone. "
                        + suggestCommand("stop " + plan, run)
                : "Plan " + plan + " has already halted. It does nothing more until somebody continues or aborts it.";
    }

    private static String howToContinue(IncomingMessage incoming, RunProgress run) {
        var plan = run.digest().brief();
        return run.state() == RunState.WAITING
                ? howToApprove(incoming, run)
                : continueCommand(run)
                        .map(onward -> suggestCommand(onward, run))
                        .orElse("Plan " + plan + ": " + run.stateLabel() + ". `brief " + plan
                                + "` says what comes next.");
    }

    /// Returns the command that continues a halted run. Some runs can only be aborted.
    private static Optional<String> continueCommand(RunProgress run) {
        return run.choices().stream()
                .filter(choice -> !choice.equals("abort"))
                .findFirst()
                .map(choice -> choice + " " + run.digest().brief());
    }

    static boolean isAsker(IncomingMessage incoming, RunProgress run) {
        return run.request().origin().accounts().contains(incoming.account().toString());
    }

    private static String suggestCommand(String command, RunProgress run) {
        return "For " + run.request().asker() + "'s plan \"" + run.plan().title() + "\", say `" + command + "`.";
    }

    private static Refusal adviseOnEach(
            Stream<RunProgress> runs, String why, Function<RunProgress, String> line, String none) {
        var lines = runs.map(line).collect(Collectors.joining("\n"));
        return lines.isEmpty()
                ? Refusal.hint(
                        RefusalCode.NOTHING_TO_DO,
                        none,
                        "Say `diagnose` to check the cluster, or `history` for recent plans.")
                : Refusal.hint(RefusalCode.NOT_UNDERSTOOD, why, lines);
    }

    private Stream<RunProgress> openRuns(IncomingMessage incoming) {
        return rooms.clusters(incoming).stream().flatMap(cluster -> recorder.openRuns(cluster).stream());
    }

    /// `plan` is the beginning of a digest, or empty for all.
    private Stream<RunProgress> openRuns(IncomingMessage incoming, String plan) {
        return openRuns(incoming).filter(run -> run.digest().hex().startsWith(plan));
    }
}
