package dev.quorate.core.advice;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.AdviceOrder;
import dev.quorate.core.detect.FailedCure;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.pod.EmptyPodHolds;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PlanByHand;
import dev.quorate.core.detect.pod.WorkForecast;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The one answer to "what should a person do next?". Questions, refusals, cards, halted runs, the watch and the page
/// all ask it. Each command is planned before it is shown. One that would be refused is left out, and the remedy of
/// its refusal takes its place. [AdviceOrder] decides which finding is next, and [EmptyPodHolds] come before it. A
/// critical finding always gets a next step: if no cure is left, [LastResort] gives it.
public final class Advisor {
    private static final Set<RefusalCode> HOST_OBSTACLES =
            Set.of(RefusalCode.HOST_NOT_READY, RefusalCode.UNSUPPORTED_INSTALLATION);

    private final Planner planner;
    private final ClusterState seen;
    private final Map<BotCommand, Optional<Planned>> plannedCommands = new HashMap<>();

    public Advisor(Planner planner, ClusterState seen) {
        this.planner = planner;
        this.seen = seen;
    }

    public Advice advise() {
        return adviseOn(Findings.detect(seen));
    }

    /// `found` are findings of this observation, in the order in which to act on them.
    public Advice adviseOn(List<Finding> found) {
        var forNotes = new Advisor(planner.withoutClusterReads(), seen);
        var checked = found.stream()
                .map(finding -> finding.matters() ? withWorkingCures(finding) : forNotes.withWorkingCures(finding))
                .toList();
        var urgent = found.stream()
                .filter(finding -> finding.severity() == Severity.CRITICAL && Findings.affectsHealth(finding))
                .toList();
        var holds = urgent.isEmpty() ? Optional.<Cure>empty() : new EmptyPodHolds(seen).advise();
        var held = holds.map(Cure::lines).orElse(List.of());
        var next = holds.flatMap(this::forecastAfter).orElse(this);
        UnaryOperator<Finding> afterHolds =
                finding -> next.withWorkingCures(finding.withCures(dropCovered(finding.cures(), held)));
        var first = AdviceOrder.findFirstToCure(
                        found,
                        finding -> !afterHolds.apply(finding).cures().isEmpty(),
                        finding -> !next.isRefused(
                                next.printStopIfRefused(finding.cures().getFirst())))
                .map(afterHolds);
        return new Advice(
                checked,
                first.or(() -> holds.isPresent()
                        ? Optional.of(afterHolds.apply(urgent.getFirst()))
                        : new LastResort(this, seen).advise(urgent)),
                holds);
    }

    /// Returns the advisor for the state that follows this work on pods, if that can be foreseen. It reads nothing,
    /// because the cluster is not in that state yet.
    private Optional<Advisor> forecastAfter(Cure work) {
        return work.podEffect()
                .flatMap(new WorkForecast(seen)::predict)
                .map(state -> state.equals(seen) ? this : new Advisor(planner.withoutClusterReads(), state));
    }

    /// Checks what follows the first work on pods in the state that this leaves behind. If that is unknown, only the
    /// work by hand stays, and the next diagnosis names the command.
    private List<Cure> keepWorkingCures(List<Cure> cures, Set<BotCommand> visited) {
        var work = cures.stream().map(this::printStopIfRefused).toList();
        var end = (int) work.stream()
                        .takeWhile(cure -> cure.podEffect().isEmpty())
                        .count()
                + 1;
        var then =
                work.stream().skip(end).takeWhile(cure -> !isAlternative(cure)).toList();
        if (then.isEmpty()) {
            return keepAcceptedCures(cures, visited);
        }
        var first = keepAcceptedCures(work.subList(0, end), visited);
        var checked = !first.contains(work.get(end - 1))
                ? List.<Cure>of()
                : forecastAfter(work.get(end - 1))
                        .map(next -> next.keepWorkingCures(then, visited))
                        .orElseGet(() ->
                                then.stream().filter(cure -> !asksForPlan(cure)).toList());
        var others = keepWorkingCures(work.subList(end + then.size(), work.size()), visited);
        return Stream.of(first, checked, others).flatMap(List::stream).toList();
    }

    private static boolean isAlternative(Cure cure) {
        return cure instanceof Cure.Command command && command.turn() == Cure.Turn.INSTEAD;
    }

    private boolean asksForPlan(Cure cure) {
        return cure.spelledOut().stream()
                .anyMatch(one -> one instanceof Cure.Command command
                        && plan(command.request()).isPresent());
    }

    /// Leaves out the work by hand that these lines have done.
    private static List<Cure> dropCovered(List<Cure> cures, List<String> done) {
        return cures.stream()
                .filter(cure -> cure.lines().isEmpty() || !done.containsAll(cure.lines()))
                .map(cure -> cure instanceof Cure.Choice(var words, var yes, var no)
                        ? new Cure.Choice(words, dropCoveredUnlessAll(yes, done), dropCoveredUnlessAll(no, done))
                        : cure)
                .toList();
    }

    private static List<Cure> dropCoveredUnlessAll(List<Cure> answer, List<String> done) {
        var rest = dropCovered(answer, done);
        return rest.isEmpty() ? answer : rest;
    }

    /// Returns the refusal without the commands that would be refused too, and with the next step at its end.
    public Refusal addNextStep(Refusal refusal, Advice advice) {
        // The diagnosis knows better when an alternative applies, so it is left to tell those that it has too.
        var advised = Remedy.of(advice.nextStep()).commands();
        var cures = pointToWaitingPlans(dropUnwanted(
                command -> leadsNowhere(command)
                        || (command.turn() == Cure.Turn.INSTEAD && advised.contains(command.request())),
                refusal.remedy().cures(),
                Set.of()));
        var held = refusal.remedy().keepStopped();
        var own = cures.isEmpty()
                ? new Remedy(
                        Remedy.Use.UNLESS_DIAGNOSED,
                        refusal.remedy().caution(),
                        Remedy.diagnose().cures(),
                        held)
                : refusal.remedy().withCures(cures);
        if (advice.first().isEmpty()
                || repeatsWorkOnPods(advice.nextStep(), cures)
                || advice.nextStep().stream().anyMatch(cure -> cure.startsAnyOf(held))
                || cures.stream().anyMatch(cure -> isSameCure(advice.nextStep().getFirst(), cure))) {
            return refusal.withRemedy(own);
        }
        var cause = advice.first()
                .map(Finding::summary)
                .filter(summary -> !refusal.why().contains(summary));
        var opening = Stream.concat(cause.stream(), advice.describeFirstHost().stream())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return refusal.withRemedy(own.followedBy(prependText(opening, advice.nextStep())));
    }

    /// Returns why this command would be refused now.
    public Optional<Refusal> findRefusal(BotCommand command) {
        return plan(command).filter(Refusal.class::isInstance).map(Refusal.class::cast);
    }

    /// Returns the plan that this command would get now.
    public Optional<Plan> findPlan(BotCommand command) {
        return plan(command).filter(Plan.class::isInstance).map(Plan.class::cast);
    }

    /// Returns the plan for this command that already waits for approval. A title names its member in one way,
    /// however it was typed.
    public Optional<OpenRun> findWaitingPlan(BotCommand command) {
        return seen.exam().runs().stream()
                .filter(run -> !run.isUnderWay())
                .filter(run -> run.title().equals(titleOf(command)))
                .findFirst();
    }

    private String titleOf(BotCommand command) {
        return findPlan(command).map(Plan::title).orElse(command.typed() + " in " + seen.name());
    }

    /// `restore keys` stays unchecked, because planning it copies the keys. A command that gets the script of its plan
    /// counts as accepted, and that script is too long to take its place.
    private Optional<Planned> plan(BotCommand command) {
        if (command.verb() == BotCommand.Verb.RESTORE_KEYS) {
            return Optional.empty();
        }
        return plannedCommands.computeIfAbsent(
                command,
                _ -> planner.plan(command, seen)
                        .filter(planned -> !(planned instanceof Refusal refusal
                                && refusal.remedy().use() == Remedy.Use.RUN_ITS_PLAN)));
    }

    private Finding withWorkingCures(Finding finding) {
        var working = finding.withCures(pointToWaitingPlans(keepWorkingCures(finding.cures(), Set.of())));
        return new FailedCure(seen, this::titleOf).correct(working);
    }

    /// A plan that waits for its approval is not asked for again.
    private List<Cure> pointToWaitingPlans(List<Cure> cures) {
        return cures.stream()
                .map(cure -> switch (cure) {
                    case Cure.Command(var words, var request, var turn)
                    when turn != Cure.Turn.AFTERWARDS ->
                        findWaitingPlan(request)
                                .<Cure>map(run -> new Cure.Command(
                                        (words.replaceFirst(":$", ".") + " Plan " + run.plan() + ", \"" + run.title()
                                                        + "\", does that. It waits for approval on its card.")
                                                .strip(),
                                        BotCommand.explain(run),
                                        turn))
                                .orElse(cure);
                    case Cure.Choice(var words, var yes, var no) ->
                        new Cure.Choice(words, pointToWaitingPlans(yes), pointToWaitingPlans(no));
                    case Cure.Command _, Cure.ByHand _ -> cure;
                })
                .toList();
    }

    /// Returns the accepted cures. If there are none, it returns what the refusal of the first asks for.
    ///
    /// `visited` are the commands whose refusals have led here. Two refusals may point at each other.
    private List<Cure> keepAcceptedCures(List<Cure> cures, Set<BotCommand> visited) {
        var accepted = dropUnwanted(this::isRefused, cures, visited);
        if (!accepted.isEmpty()) {
            return Stream.concat(
                            adviseOnObstacle(cures.getFirst(), accepted.getFirst(), visited).stream(),
                            dropUnwanted(this::leadsNowhere, cures, visited).stream())
                    .toList();
        }
        if (cures.isEmpty() || !(cures.getFirst() instanceof Cure.Command first)) {
            return accepted;
        }
        var refusal = visited.contains(first.request()) ? Optional.<Refusal>empty() : findRefusal(first.request());
        return refusal.map(found -> replaceRefused(first, found, visited)).orElse(accepted);
    }

    /// A small fault of a host must not leave the harsher alternative as the only advice.
    private List<Cure> adviseOnObstacle(Cure first, Cure accepted, Set<BotCommand> visited) {
        if (!(first instanceof Cure.Command mild)
                || visited.contains(mild.request())
                || !(accepted instanceof Cure.Command other && other.turn() == Cure.Turn.INSTEAD)) {
            return List.of();
        }
        return findRefusal(mild.request())
                .filter(refusal -> refusal.code() == RefusalCode.HOST_NOT_READY)
                .map(refusal -> replaceRefused(mild, refusal, visited))
                .orElse(List.of());
    }

    /// Leaves out each unwanted command, and what was to follow it. A command that follows work on a host stays,
    /// because no observation from before that work can judge it.
    private List<Cure> dropUnwanted(Predicate<Cure.Command> isUnwanted, List<Cure> cures, Set<BotCommand> visited) {
        var kept = new ArrayList<Cure>();
        var followsWork = false;
        var isLeftOut = false;
        for (var cure : cures.stream().map(this::printStopIfRefused).toList()) {
            if (cure instanceof Cure.Command command
                    && (command.turn() == Cure.Turn.INSTEAD || (command.turn() == Cure.Turn.NEXT && !followsWork))) {
                isLeftOut = isUnwanted.test(command);
                followsWork = false;
            }
            followsWork |= cure instanceof Cure.ByHand || cure.isStop();
            if (!isLeftOut) {
                kept.addAll(cure instanceof Cure.Choice choice ? keepWorkingBranches(choice, visited) : List.of(cure));
            }
        }
        return kept;
    }

    /// A plan needs a host in good order, and a stop is often what lets somebody put it in order. So the commands
    /// take the place of such a plan. A stop that would cost the quorum stays refused.
    private Cure printStopIfRefused(Cure cure) {
        if (!(cure instanceof Cure.Command command && command.isStop())) {
            return cure;
        }
        var host = new Address(command.request().object());
        var pod = ObservedPod.at(host, seen).filter(one -> one.isReportedEmpty() || one.stopsWithoutHarm());
        if (pod.isPresent() && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return pod.get().hold(command.words() + " This holds the pod:");
        }
        return findRefusal(command.request())
                .filter(refusal -> HOST_OBSTACLES.contains(refusal.code()))
                .flatMap(_ -> new StopAdvice(host, seen)
                        .byHand(command.words() + " I cannot plan that on this host as it is."))
                .orElse(cure);
    }

    /// The answer "no" stands for the harsher cure, which is never shown without the question.
    private List<Cure> keepWorkingBranches(Cure.Choice choice, Set<BotCommand> visited) {
        var yes = keepWorkingCures(choice.yes(), visited);
        var no = keepWorkingCures(choice.no(), visited);
        return yes.isEmpty() || no.isEmpty() ? yes : List.of(new Cure.Choice(choice.words(), yes, no));
    }

    private List<Cure> replaceRefused(Cure.Command refused, Refusal refusal, Set<BotCommand> visited) {
        var remedy = refusal.remedy();
        if (remedy.use() == Remedy.Use.UNLESS_DIAGNOSED) {
            return List.of();
        }
        var further = new HashSet<>(visited);
        further.add(refused.request());
        var cures = new ArrayList<>(keepWorkingCures(remedy.cures(), further));
        if (cures.isEmpty()) {
            return cures;
        }
        if (cures.stream().allMatch(Cure.ByHand.class::isInstance)) {
            cures.addAll(findAlternative(remedy, further));
        }
        if (remedy.use() == Remedy.Use.BEFORE_ASKING_AGAIN
                && cures.stream().allMatch(cure -> cure instanceof Cure.ByHand || cure.isStop())) {
            cures.addAll(repeatAfter(cures, refused));
        }
        return prependText((refusal.why() + " " + remedy.caution()).strip() + " ", cures);
    }

    /// Returns the refused command for when the work is done. In a StatefulSet, it must be foreseen to work then.
    private List<Cure> repeatAfter(List<Cure> work, Cure.Command refused) {
        if (work.stream().allMatch(cure -> cure.podEffect().isEmpty())) {
            return List.of(refused.afterwards());
        }
        var next = Optional.of(this);
        for (var cure : work) {
            next = next.flatMap(advisor -> advisor.forecastAfter(cure));
        }
        return next.isEmpty() || next.get().leadsNowhere(refused) ? List.of() : List.of(refused.afterwards());
    }

    /// Work by hand may not apply, as when a host does not come back. So a remedy keeps one way that does without it.
    private List<Cure> findAlternative(Remedy remedy, Set<BotCommand> visited) {
        for (var cure : remedy.cures()) {
            if (cure instanceof Cure.Command command && command.turn() == Cure.Turn.INSTEAD) {
                var way = keepWorkingCures(List.of(command), visited);
                if (!way.isEmpty()) {
                    return prependText(command.words() + " That is not possible yet. ", way);
                }
            }
        }
        return List.of();
    }

    private boolean isRefused(Cure cure) {
        return cure instanceof Cure.Command command
                && findRefusal(command.request()).isPresent();
    }

    /// A request that gets kubectl commands stays beside the other cures, which may lose more data.
    private boolean leadsNowhere(Cure.Command command) {
        return findRefusal(command.request())
                .filter(refusal -> !PlanByHand.isOfferedBy(refusal, seen))
                .isPresent();
    }

    /// A block that has replaced a pod fails if it is pasted a second time.
    private static boolean repeatsWorkOnPods(List<Cure> nextStep, List<Cure> own) {
        var printed = own.stream().flatMap(cure -> cure.lines().stream()).toList();
        var held = own.stream()
                .filter(PodWork.HOLD::isIn)
                .flatMap(cure -> cure.podEffect().orElseThrow().pods().stream())
                .toList();
        var work = nextStep.stream()
                .filter(cure -> !cure.isCommand(BotCommand.DIAGNOSE))
                .toList();
        return work.stream()
                        .allMatch(cure -> cure.podEffect().isPresent()
                                && !cure.lines().isEmpty()
                                && (printed.containsAll(cure.lines()) || isHoldOf(held, cure)))
                && !work.isEmpty();
    }

    private static boolean isHoldOf(List<String> pods, Cure cure) {
        return PodWork.HOLD.isIn(cure)
                && pods.containsAll(cure.podEffect().orElseThrow().pods());
    }

    /// Whether `next` is this cure again, at most with an introduction.
    private static boolean isSameCure(Cure next, Cure cure) {
        return next instanceof Cure.Command command
                ? cure.isCommand(command.request())
                : next.lines().equals(cure.lines())
                        && !cure.words().isEmpty()
                        && next.words().endsWith(cure.words());
    }

    private static List<Cure> prependText(String text, List<Cure> cures) {
        return Stream.concat(
                        Stream.of(cures.getFirst().withPrefix(text)),
                        cures.stream().skip(1))
                .toList();
    }
}
