package dev.quorate.core.intake;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.question.BriefDiagnosis;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Offers the few commands that fit the situation: for `help`, and for words that fit no command clearly.
public record CommandOffers(
        Grammar grammar,
        RoomDirectory rooms,
        RunRecorder recorder,
        Notifier notifier,
        IncidentLookup incidents,
        HintHandler hints,
        Clock clock) {
    private static final int OFFERS = 3;
    private static final int HELP_LINES = 8;
    private static final List<String> EVERYDAY = List.of(
            "diagnose", "health", "snapshots", "size", "certificates", "save snapshot", "replace member", "approve");

    private record Observed(ClusterState seen, Advisor advisor, Advice advice) {
        boolean isHealthy() {
            return Findings.areHealthy(seen, advice.findings());
        }
    }

    /// A stranger may ask for help in a direct message, and must learn nothing about the clusters from it.
    void answerHelp(IncomingMessage incoming, Optional<ClusterName> cluster) throws InterruptedException {
        var all = incoming.manner() == IncomingMessage.Addressing.PRIVATE
                ? EVERYDAY
                : listForSituation(
                        incoming,
                        cluster,
                        isRunning(incoming, cluster) ? Optional.empty() : observe(incoming, cluster));
        var commands = all.stream().limit(HELP_LINES).toList();
        var text = describe(commands)
                + "\nYou can also ask in your own words, or paste an error. `help all` has every command.";
        var buttons = new ArrayList<>(toButtons(commands));
        buttons.addAll(CommandButton.forCommands(List.of("help all")));
        notifier.tellWithButtons(incoming.place(), new Notice.Answered(text, Notice.Audience.ASKER), buttons);
    }

    /// `caution` may be empty. Whoever may mean to stop a run cannot wait for an observation.
    void answer(IncomingMessage incoming, ParsedCommand.Unsure unsure, String caution) throws InterruptedException {
        var cluster = unsure.cluster();
        var observed = unsure.mayObject() && isRunning(incoming, cluster)
                ? Optional.<Observed>empty()
                : observe(incoming, cluster);
        var situation = listForSituation(incoming, cluster, observed);
        var waiting = observed.flatMap(now -> findWaitingPlan(unsure.candidates(), now));
        // Of `kick node2 and add it back`, the removal alone is not what was meant.
        var likeliest = unsure.candidates().stream()
                .filter(command -> waiting.isEmpty() || !requestsPlan(command))
                .filter(command -> observed.stream().allMatch(now -> wouldWork(command, now)))
                .map(command -> complete(command, situation).orElseGet(() -> addCluster(command, incoming, cluster)));
        var commands = Stream.concat(likeliest, situation.stream())
                .distinct()
                .limit(OFFERS)
                .toList();
        var lines = new ArrayList<String>();
        waiting.ifPresent(run -> lines.add(HintHandler.describeOpenPlan(run)));
        observed.ifPresent(
                now -> lines.add(StatusHeadline.of(now.seen(), now.advice().findings())));
        if (!caution.isEmpty()) {
            lines.add(caution);
        }
        lines.add("I am not sure what you mean.");
        var hint = Refusal.hint(
                RefusalCode.NOT_UNDERSTOOD,
                String.join("\n", lines),
                "Try one of these, or `help`:\n" + describe(commands));
        var warnings = observed.map(now -> RebootWarning.of(unsure.members(), now.seen()))
                .orElse(List.of());
        notifier.tellWithButtons(
                incoming.place(),
                new Notice.Refused(HintHandler.addWarnings(hint, warnings, incoming), Notice.Audience.ASKER),
                CommandButton.forCommands(commands));
    }

    private Optional<OpenRun> findWaitingPlan(List<String> commands, Observed now) {
        return commands.stream()
                .filter(this::requestsPlan)
                .flatMap(command -> HintHandler.findWaitingPlan(BotCommand.parse(command), now.advisor()).stream())
                .findFirst();
    }

    private boolean requestsPlan(String command) {
        return grammar.parse(command) instanceof ParsedCommand.PlanRequest;
    }

    /// Returns buttons for an answer that has none of its own, without an observation.
    List<CommandButton> suggestButtons(IncomingMessage incoming) {
        return toButtons(listForSituation(incoming, Optional.empty(), Optional.empty()));
    }

    private static List<CommandButton> toButtons(List<String> commands) {
        return CommandButton.forCommands(commands).stream().limit(OFFERS).toList();
    }

    private String describe(List<String> commands) {
        return commands.stream().map(grammar::describe).collect(Collectors.joining("\n"));
    }

    /// A plan is not offered if it would be refused, or is open already. One that the advisor cannot check needs a
    /// healthy cluster.
    private boolean wouldWork(String command, Observed now) {
        if (!requestsPlan(command)) {
            // Beside an open plan, `remove` and `add` without a member are about its steps.
            return now.seen().exam().runs().isEmpty()
                    || grammar.listCommandForms().stream()
                            .noneMatch(form ->
                                    form.requestsPlan() && form.leadingWords().equals(command));
        }
        var request = BotCommand.parse(command);
        return now.seen().exam().underWay().isEmpty()
                && now.advisor().findRefusal(request).isEmpty()
                && (now.isHealthy() || now.advisor().findPlan(request).isPresent())
                && now.advisor().findWaitingPlan(request).isEmpty();
    }

    /// The situation knows what the words leave out, such as the plan to approve or the member to replace.
    private Optional<String> complete(String command, List<String> situation) {
        var isIncomplete = grammar.parse(command) instanceof ParsedCommand.NotUnderstood;
        var longer = Pattern.quote(command) + (isIncomplete ? " .+" : " [0-9a-f]{8}");
        return situation.stream().filter(whole -> whole.matches(longer)).findFirst();
    }

    /// Returns the commands for this situation, the most useful first.
    private List<String> listForSituation(
            IncomingMessage incoming, Optional<ClusterName> cluster, Optional<Observed> observed) {
        var commands = new ArrayList<String>();
        openRuns(incoming, cluster).limit(1).forEach(run -> commands.addAll(listForRun(incoming, run)));
        if (cluster.isEmpty() && rooms.clusters(incoming).size() > 1) {
            rooms.clusters(incoming).stream().limit(OFFERS).forEach(name -> commands.add("diagnose on " + name));
        }
        observed.stream()
                .flatMap(now -> listForCluster(incoming, now).stream())
                .forEach(command -> commands.add(addCluster(command, incoming, cluster)));
        for (var command : EVERYDAY) {
            if (!grammar.complete(command).isEmpty()
                    && commands.stream().noneMatch(listed -> listed.startsWith(command + " "))) {
                commands.add(addCluster(command, incoming, cluster));
            }
        }
        return commands.stream().distinct().toList();
    }

    private List<String> listForRun(IncomingMessage incoming, RunProgress run) {
        var plan = " " + run.digest().brief();
        var diagnose =
                addCluster("diagnose", incoming, Optional.of(run.plan().ask().cluster()));
        var commands = new ArrayList<>(List.of("explain" + plan));
        if (run.state() != RunState.WAITING) {
            commands.addAll(List.of("brief" + plan, diagnose, Topic.UNDO.command() + plan));
            (run.choices().isEmpty() ? List.of("stop") : run.choices()).forEach(order -> commands.add(order + plan));
            return commands;
        }
        commands.addAll(List.of(Topic.ALL.command() + plan, diagnose));
        commands.addAll(
                CommandGuide.isAsker(incoming, run)
                        ? List.of("approvers", "withdraw" + plan)
                        : List.of(
                                ApprovalDecision.approveCommand(run.request(), run.votes()),
                                "deny" + plan + " because ..."));
        commands.addAll(List.of(Topic.CLIENTS.command() + plan, "recheck" + plan));
        grammar.findPreview(run.plan().ask())
                .ifPresent(preview -> commands.add(addCluster(
                        preview, incoming, Optional.of(run.plan().ask().cluster()))));
        return commands;
    }

    private List<String> listForCluster(IncomingMessage incoming, Observed now) {
        var seen = now.seen();
        var commands = new ArrayList<>(List.of("diagnose"));
        if (now.isHealthy()) {
            incidents
                    .findLatestEpisode(incoming, seen.name())
                    .filter(episode -> RecentEpisode.of(episode).isWithin(RecentEpisode.JUST_NOW, clock.now()))
                    .ifPresent(_ -> commands.addAll(List.of("brief", "postmortem")));
            return commands;
        }
        new BriefDiagnosis(seen, now.advice()).findPlainCure().ifPresent(cure -> commands.add(cure.command()));
        commands.add(Topic.CLIENTS.command());
        TrustedMemberList.voterHosts(seen).stream()
                .filter(host -> !RebootWarning.isUp(host, seen))
                .sorted()
                .limit(1)
                .forEach(host -> commands.add(BotCommand.logs(host).typed()));
        commands.addAll(List.of("ack", "quiet 1h"));
        return commands;
    }

    private String addCluster(String command, IncomingMessage incoming, Optional<ClusterName> cluster) {
        return cluster.isPresent() && rooms.clusters(incoming).size() > 1 ? command + " on " + cluster.get() : command;
    }

    private Optional<Observed> observe(IncomingMessage incoming, Optional<ClusterName> cluster)
            throws InterruptedException {
        if (!(rooms.findCluster(incoming, cluster) instanceof RoomDirectory.Found(var queue))) {
            return Optional.empty();
        }
        var seen = hints.observe(queue);
        var advisor = hints.advisorFor(queue, seen);
        return Optional.of(new Observed(seen, advisor, advisor.advise()));
    }

    private boolean isRunning(IncomingMessage incoming, Optional<ClusterName> cluster) {
        return openRuns(incoming, cluster).anyMatch(run -> run.state() == RunState.RUNNING);
    }

    private Stream<RunProgress> openRuns(IncomingMessage incoming, Optional<ClusterName> cluster) {
        return InquiryHandler.listOpenRuns(rooms.queuesFor(incoming, cluster), recorder).stream();
    }
}
