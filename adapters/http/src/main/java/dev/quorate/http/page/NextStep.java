package dev.quorate.http.page;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One paragraph of what to do next, for the template `steps`.
///
/// - `command`: what to say in the chat; may be empty
/// - `link`, `href`: where to read on; may be empty
record NextStep(RichText words, String command, String link, String href) {

    private static final int MAX_APPROVERS = 10;

    /// An open plan comes first. The advisor's step follows only if that plan does not replace it.
    ///
    /// - `open`: the cluster's open runs, with the one that is under way first
    static List<NextStep> forCluster(ClusterStatus view, List<RunProgress> open, People people) {
        var name = view.inventory().name();
        var advised = view.advice().firstWithNextStep();
        if (open.isEmpty()) {
            return advised.map(finding -> forFinding(finding, name)).orElse(List.of());
        }
        var run = open.getFirst();
        var card = Card.of(run, view.inventory().endpoints().getFirst());
        var plan = Line.of("The plan ").andBold(CardHeadline.titleWithoutCluster(card));
        var steps = new ArrayList<NextStep>();
        if (run.state() == RunState.WAITING) {
            // As on a card, the command that approves stands only beside the whole plan.
            var words = plan.and(
                    " by " + run.request().asker() + " is waiting for approval. " + describeApprovers(run, people));
            steps.add(linkToRun(words, "Review the plan", run));
            advised.filter(finding -> open.stream().noneMatch(one -> isAdvised(one, finding)))
                    .ifPresent(finding -> {
                        steps.add(say("That plan is not the step that I recommend. My recommendation is:", ""));
                        steps.addAll(forFinding(finding, name));
                    });
        } else if (run.state() == RunState.RUNNING || run.state() == RunState.PAUSED) {
            var words = plan.and(" is in progress. " + CardHeadline.describeState(card) + ".");
            steps.add(linkToRun(words, "Follow the run", run));
        } else {
            var words = plan.and(" is not finished. " + CardHeadline.describeState(card) + ".");
            steps.add(linkToRun(words, "Open the run", run));
            advised.filter(Findings::isAboutOpenRun).ifPresent(finding -> {
                steps.add(say(finding.meaning(), ""));
                steps.addAll(forFinding(finding, name));
            });
        }
        return steps;
    }

    static NextStep toApprove(RunProgress run, People people) {
        var words = describeApprovers(run, people)
                + (ApprovalDecision.lacksReason(run.request(), run.votes())
                        ? " In the command, replace the dots with your reason."
                        : "");
        return new NextStep(
                RichText.of(Line.of(words)), ApprovalDecision.approveCommand(run.request(), run.votes()), "", "");
    }

    /// Says who can still approve a waiting plan, and until when.
    private static String describeApprovers(RunProgress run, People people) {
        var request = run.request();
        var voters = Vote.approvals(run.votes()).stream().map(Vote::person).toList();
        var names = people.all().stream()
                .filter(request.rule()::allows)
                .map(Person::name)
                .filter(name -> !name.equals(request.asker()) && !voters.contains(name))
                .sorted()
                .toList();
        var groups = Amounts.plural(request.rule().from().size(), "group ", "groups ")
                + request.rule().groupNames();
        if (names.isEmpty()) {
            return "Nobody can approve this plan, because no other person is in the " + groups + ".";
        }
        var shown = new ArrayList<>(names.subList(0, Math.min(MAX_APPROVERS, names.size())));
        if (names.size() > MAX_APPROVERS) {
            shown.add(Amounts.count(names.size() - MAX_APPROVERS, "other"));
        }
        return Amounts.list(shown) + " (" + groups + ") can approve it until " + Utc.clock(request.expires()) + ".";
    }

    static List<NextStep> forFinding(Finding finding, ClusterName cluster) {
        return finding.plainCures().stream().map(cure -> forCure(cure, cluster)).toList();
    }

    static NextStep say(String words, String command) {
        return new NextStep(RichText.of(words), command, "", "");
    }

    private static NextStep linkToRun(Line words, String link, RunProgress run) {
        return new NextStep(RichText.of(words), "", link, SiteLink.to(run.run()));
    }

    private static boolean isAdvised(RunProgress run, Finding finding) {
        return finding.plainCures().stream()
                .anyMatch(cure -> cure instanceof Cure.Command command && asksFor(command.request(), run.plan()));
    }

    /// A runbook's name is the beginning of its phrase, with hyphens. People may give a member's name for its
    /// address, so the one host that a plan works on counts as an argument too.
    private static boolean asksFor(BotCommand command, Plan plan) {
        var ask = plan.ask();
        var hosts = plan.steps().stream()
                .filter(step -> step.risk() != Risk.READ_ONLY)
                .flatMap(step -> step.effects().host().stream())
                .map(Address::value)
                .distinct()
                .toList();
        var arguments = Stream.concat(
                        ask.slots().keySet().stream().map(ask::word),
                        hosts.stream().filter(_ -> hosts.size() == 1))
                .toList();
        return command.phraseStart().replace(' ', '-').startsWith(ask.runbook())
                && (command.object().isEmpty()
                        || Stream.of(command.object().split(",", -1)).anyMatch(arguments::contains));
    }

    /// Lines for a shell are shown only in the chat: they can hold a unit's settings, and masking would change them.
    private static NextStep forCure(Cure cure, ClusterName cluster) {
        var words = cure.words().replaceFirst(":$", ".");
        return switch (cure) {
            case Cure.Command command -> say(words, addClusterName(cluster, command.command()));
            case Cure.ByHand _, Cure.Choice _ ->
                cure.lines().isEmpty()
                        ? say(words, "")
                        : say(words + " For the shell commands, say `diagnose on " + cluster + "` in the chat.", "");
        };
    }

    /// A command names its cluster, because the room in which it is pasted may have several.
    private static String addClusterName(ClusterName cluster, String command) {
        var parts = command.split("(?= because )", 2);
        return parts[0].endsWith(" on " + cluster)
                ? command
                : parts[0] + " on " + cluster + (parts.length == 2 ? parts[1] : "");
    }
}
