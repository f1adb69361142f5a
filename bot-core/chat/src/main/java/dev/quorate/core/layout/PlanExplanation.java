package dev.quorate.core.layout;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.PlanClientAnnotator;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.CompletedRunText;
import dev.quorate.core.notice.KeptFile;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What an approver asks about a plan, in a paragraph for each [Topic]. Like the card's risk, all of it follows from
/// the steps, so every runbook and every stored plan has it.
///
/// - `seen`: a new observation, for the size of the database
/// - `namesClients`: whether the question names programs that use etcd
public record PlanExplanation(Plan plan, ClusterState seen, boolean namesClients) {
    /// In the order in which they are shown.
    public static final List<Topic> TOPICS = List.of(
            Topic.HOSTS,
            Topic.STEPS,
            Topic.CLIENTS,
            Topic.DATA,
            Topic.RISK,
            Topic.UNDO,
            Topic.OLD_DATA,
            Topic.DURATION);

    /// Returns no rows for a topic that is not about a plan.
    public List<Report.Row> rowsOn(Topic topic) {
        return switch (topic) {
            case PLAN -> paragraph("In short", summarize());
            case ALL -> TOPICS.stream().flatMap(one -> rowsOn(one).stream()).toList();
            case HOSTS -> describeMembers();
            case STEPS ->
                PlanPhase.of(plan).stream()
                        .map(phase -> Report.Row.text(describePhase(phase)))
                        .toList();
            case CLIENTS -> paragraph("Clients", describeClients());
            case DATA -> paragraph("Data", describeData());
            case RISK -> describeWorstCase();
            case UNDO -> paragraph("Undo", describeUndo());
            case OLD_DATA -> paragraph("Old data", describeOldData());
            case DURATION -> paragraph("Time", describeDuration());
            case STATE, URGENCY, RESOURCES, CAUSE, HISTORY, RESTORE, APPROVAL, COMMANDS -> List.of();
        };
    }

    private static List<Report.Row> paragraph(String label, List<String> sentences) {
        return List.of(Report.Row.text(label + ": " + String.join(" ", sentences)));
    }

    private List<String> summarize() {
        var risk = new PlanRiskText(plan);
        var sentences = new ArrayList<String>();
        risk.describeLoss().ifPresent(sentences::add);
        sentences.add(risk.describeRisk());
        if (listWarnings().findAny().isPresent()) {
            sentences.add("The plan has a warning or a milder cure, so read `" + Topic.RISK.command() + "` first.");
        }
        return sentences;
    }

    private Stream<Remark> listWarnings() {
        return plan.remarks().all().stream()
                .filter(remark -> remark.isWarning() || remark.kind() == Remark.Kind.MILDER);
    }

    private List<Report.Row> describeMembers() {
        var rows = new ArrayList<>(paragraph("Hosts", describeHosts()));
        var rejoining = CompletedRunText.listRejoinedHosts(plan);
        if (!rejoining.isEmpty()) {
            rows.add(Report.Row.text("etcd takes a member without its old data only as a new one. So "
                    + Amounts.list(rejoining) + Amounts.plural(rejoining.size(), " comes", " come")
                    + " back at the same address, with a new member id."));
        }
        if (plan.actions(Action.AddLearner.class).findAny().isPresent()) {
            rows.add(Report.Row.text("A learner is a member without a vote. It copies the data from the leader, and"
                    + " votes only when it has caught up."));
        }
        return rows;
    }

    private List<String> describeHosts() {
        var changed = plan.steps().stream()
                .filter(PlanExplanation::changesCluster)
                .flatMap(step -> step.effects().host().stream())
                .map(Address::value)
                .distinct()
                .toList();
        var spared = plan.start().seats().stream()
                .filter(seat -> seat.healthy() && !changed.contains(seat.where()))
                .filter(seat -> !plan.makesItAnew()
                        && plan.survivor().isEmpty()
                        && findInterruption(seat).isEmpty())
                .map(Arithmetic.Seat::where)
                .sorted()
                .toList();
        var sentences = new ArrayList<>(List.of(
                changed.isEmpty()
                        ? "It uses only etcd's API, and changes no host."
                        : "Besides calls to etcd's API, it changes only " + Amounts.list(changed) + "."));
        if (!spared.isEmpty()) {
            sentences.add("etcd on " + Amounts.list(spared) + " is not stopped or restarted.");
        }
        return sentences;
    }

    private String describePhase(PlanPhase phase) {
        var hostsByWords = new LinkedHashMap<String, Set<String>>();
        for (var number = phase.first(); number <= phase.last(); number++) {
            var label = StepLabel.of(plan, number);
            var hosts = hostsByWords.computeIfAbsent(label.words(), _ -> new LinkedHashSet<>());
            label.host().filter(_ -> phase.host().isEmpty()).ifPresent(hosts::add);
        }
        var steps = hostsByWords.entrySet().stream()
                .map(entry -> Character.toLowerCase(entry.getKey().charAt(0))
                        + entry.getKey().substring(1)
                        + (entry.getValue().isEmpty() ? "" : " on " + Amounts.list(entry.getValue())))
                .collect(Collectors.joining(", "));
        return (phase.first() == phase.last()
                        ? "Step " + phase.first()
                        : "Steps " + phase.first() + " to " + phase.last())
                + phase.host().map(", on "::concat).orElse("") + ": " + steps + ".";
    }

    private List<String> describeClients() {
        var risk = new PlanRiskText(plan);
        var sentences = new ArrayList<String>();
        if (!plan.start().quorum().holds()) {
            sentences.add(describeReturnOfQuorum());
        } else {
            Stream.of(risk.describeStopOfServing(), risk.describeOutage())
                    .flatMap(Optional::stream)
                    .forEach(sentences::add);
            if (sentences.isEmpty()) {
                sentences.addAll(describeService());
            }
        }
        if (firstStep(step -> step.action().change() instanceof Change.MoveLeader)
                .isPresent()) {
            sentences.add("Writes pause for a moment when the leadership moves.");
        }
        risk.describePauses().ifPresent(sentences::add);
        if (plan.actions(Action.Compact.class).findAny().isPresent()) {
            sentences.add("A client that reads or watches from an older revision gets an error, and must start anew.");
        }
        risk.describeDependents().ifPresent(sentences::add);
        sentences.addAll(new PlanClientAnnotator(plan, seen).describe(namesClients));
        plan.remarks().forAfterwards().map(Remark::text).forEach(sentences::add);
        return sentences;
    }

    private String describeReturnOfQuorum() {
        var back = plan.forecast().rows().stream()
                .filter(row -> row.after().holds())
                .findFirst();
        if (back.isEmpty()) {
            return "Reads and writes fail until a majority of the members is back.";
        }
        var again = stepNumbers()
                .filter(number -> number > back.get().step()
                        && plan.step(number).effects().stops())
                .findFirst();
        return "Reads and writes fail until step " + back.get().step() + "."
                + (again.isPresent() ? " Step " + again.getAsInt() + " interrupts them again for a moment." : "");
    }

    private List<String> describeService() {
        var isFull = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear && clear.isFull();
        var isCorrupt = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear && clear.isCorrupt();
        var sentences = new ArrayList<>(List.of(
                isFull || isCorrupt
                        ? "etcd refuses writes until its alarm is cleared."
                        : "Reads and writes go on during the whole run."));
        var interrupted = plan.start().seats().stream()
                .filter(seat -> seat.healthy() && findInterruption(seat).isPresent())
                .map(Arithmetic.Seat::where)
                .sorted()
                .toList();
        if (!interrupted.isEmpty()) {
            sentences.add("Clients of " + Amounts.list(interrupted)
                    + " lose their connection, and must switch to another member.");
        }
        return sentences;
    }

    /// Returns the first step that stops or removes this member.
    private OptionalInt findInterruption(Arithmetic.Seat seat) {
        return firstStep(step -> step.action().change().equals(new Change.Stop(seat.id()))
                || step.action().change().equals(new Change.RemoveMember(seat.id())));
    }

    private List<String> describeData() {
        var risk = new PlanRiskText(plan);
        var sentences = new ArrayList<>(List.of(risk.describeLoss()
                .or(risk::describeKeptData)
                .or(() -> plan.remarks()
                        .wordsOfKind(Remark.Kind.DATA_RISK)
                        .findFirst()
                        .map(_ -> "The plan can damage data. Read its warning first."))
                .orElse("No step gives up data, but read the plan's warning first.")));
        firstStep(step -> step.action().as(Action.SaveSnapshot.class).isPresent())
                .ifPresentOrElse(
                        number -> sentences.add("Step " + number + " saves a snapshot on my machine."),
                        () -> sentences.add("The plan saves no snapshot."));
        stepNumbers()
                .filter(plan::isLastComparison)
                .forEach(number -> sentences.add("Step " + number + " checks that the members hold the same data."));
        return sentences;
    }

    private List<Report.Row> describeWorstCase() {
        var risk = new PlanRiskText(plan);
        var sentences = new ArrayList<String>();
        risk.describeLoss().ifPresent(sentences::add);
        risk.describeFragileSteps()
                .ifPresent(fragile -> sentences.add(fragile
                        + " Reads and writes would then fail until that member is back, or the cluster is recovered."));
        sentences.add("If a step fails or the cluster changes, I halt and change nothing more until somebody says"
                + " `retry` or `abort`.");
        var rows = new ArrayList<>(paragraph("Worst case", sentences));
        listWarnings().forEach(remark -> rows.add(Report.Row.text(remark.text())));
        return rows;
    }

    private List<String> describeUndo() {
        var limits = stepNumbers()
                .filter(number -> plan.isIrreversible(number) || plan.onlyLimitsAbort(number))
                .boxed()
                .toList();
        var limit = limits.isEmpty() ? plan.steps().size() + 1 : limits.getFirst();
        var undoable = stepNumbers()
                .filter(number -> number < limit && hasUndo(number))
                .boxed()
                .toList();
        var undoes = "`abort` undoes " + listSteps(undoable)
                + (undoable.size() == 1
                        ? ": it will " + plan.step(undoable.getFirst()).undo().words()
                        : "") + ".";
        var sentences =
                new ArrayList<>(List.of("`stop` halts the run before its next step, and `abort` then ends it."));
        if (limits.isEmpty()) {
            sentences.add(undoable.isEmpty() ? "What is done by then stays." : undoes);
        } else {
            if (!undoable.isEmpty()) {
                sentences.add("Until step " + limit + " begins, " + undoes);
            }
            if (stepNumbers().anyMatch(number -> number > limit && hasUndo(number))) {
                sentences.add("After step " + limit
                        + ", it undoes only later steps, and does not bring back the cluster as it is now.");
            }
            sentences.add(new PlanRiskText(plan).describeIrreversible());
        }
        sentences.add(
                plan.remarks().has(Remark.Kind.REVERTIBLE)
                        ? "For a day after the run has finished, `revert keys` can undo it with a new plan."
                        : "A run that has finished cannot be rolled back.");
        return sentences;
    }

    private boolean hasUndo(int number) {
        return plan.step(number).undo() instanceof Undo.By;
    }

    private List<String> describeOldData() {
        var hostsByFile = KeptFile.plannedBy(plan).stream()
                .collect(Collectors.groupingBy(
                        KeptFile::describe,
                        LinkedHashMap::new,
                        Collectors.mapping(KeptFile::host, Collectors.toList())));
        var sentences = new ArrayList<String>();
        hostsByFile.forEach((file, hosts) ->
                sentences.add(Amounts.list(hosts) + Amounts.plural(hosts.size(), " keeps ", " keep ") + file + "."));
        sentences.add(sentences.isEmpty() ? "No data directory is moved or deleted." : "I delete none of it.");
        return sentences;
    }

    private List<String> describeDuration() {
        var bytes = findDatabaseBytes();
        var time = "I expect " + PlanDuration.estimate(plan, bytes.orElse(0L)).words() + " from the approval on";
        if (plan.steps().stream().noneMatch(PlanDuration::readsDatabase)) {
            return List.of(time + ".");
        }
        return List.of(time
                + bytes.map(size -> ", for a database of " + Amounts.bytes(size) + ".")
                        .orElse(". Add up to a minute for each GB of the database, whose size I cannot see."));
    }

    private Optional<Long> findDatabaseBytes() {
        var restored = plan.actions(Action.SendSnapshot.class)
                .flatMap(send -> seen.snapshots().stream()
                        .filter(snapshot -> snapshot.fileName().equals(send.fileName())))
                .map(Snapshot::bytes);
        var served = seen.answered().stream().map(view -> view.status().dbBytes());
        var stored = ObservedHost.all(seen).flatMap(host -> host.databaseBytes().stream());
        return restored.findFirst()
                .or(() -> Stream.concat(served, stored).filter(size -> size > 0).max(Long::compare));
    }

    /// `step 2`, or `steps 2 to 5 and 9`.
    private static String listSteps(List<Integer> numbers) {
        var ranges = new ArrayList<String>();
        var from = 0;
        for (var to = 1; to <= numbers.size(); to++) {
            if (to == numbers.size() || numbers.get(to) != numbers.get(to - 1) + 1) {
                var range =
                        numbers.subList(from, to).stream().map(String::valueOf).toList();
                ranges.addAll(range.size() > 2 ? List.of(range.getFirst() + " to " + range.getLast()) : range);
                from = to;
            }
        }
        return ranges.isEmpty() ? "nothing" : Amounts.plural(numbers.size(), "step ", "steps ") + Amounts.list(ranges);
    }

    private static boolean changesCluster(Step step) {
        return step.changes() && step.risk() != Risk.READ_ONLY;
    }

    private OptionalInt firstStep(Predicate<Step> test) {
        return stepNumbers().filter(number -> test.test(plan.step(number))).findFirst();
    }

    private IntStream stepNumbers() {
        return IntStream.rangeClosed(1, plan.steps().size());
    }
}
