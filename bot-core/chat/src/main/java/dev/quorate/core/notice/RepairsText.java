package dev.quorate.core.notice;

import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What some runs have done to the data, and what they have left to people.
///
/// - `runs`: the oldest first
/// - `isRepaired`: whether the record ends with the fault gone
/// - `hasSeenLoss`: whether the watch has reported lost or different data
record RepairsText(List<RunRecap> runs, boolean isRepaired, boolean hasSeenLoss) {

    RepairsText {
        runs = List.copyOf(runs);
    }

    /// `losses` are those that the watch has reported. `otherwise` is said if the record shows none at all.
    List<String> describeData(List<String> losses, String otherwise) {
        var items = new ArrayList<>(losses);
        listChanges().flatMap(one -> describeLoss(one.run())).distinct().forEach(items::add);
        if (items.isEmpty()) {
            items.add(otherwise);
        }
        var compared = findLastChange()
                .filter(last -> last.state() == RunState.DONE)
                .map(ComparisonText::new)
                .filter(ComparisonText::isPlanned)
                .map(ComparisonText::describeForRecap);
        if (compared.isPresent() || isRepaired) {
            items.add(compared.orElse(ComparisonText.NOT_PLANNED_TEXT));
        }
        findLastChange()
                .map(ComparisonText::new)
                .flatMap(ComparisonText::describeUncheckedHistory)
                .ifPresent(items::add);
        return items;
    }

    /// Each statement is about its own run, so one of several names it.
    private Stream<String> describeLoss(RunProgress run) {
        var plan = "Plan " + run.digest().brief();
        var isPastReturn =
                run.state() == RunState.DONE || !run.passedPointsOfNoReturn().isEmpty();
        var risks = run.plan().remarks().wordsOfKind(Remark.Kind.DATA_RISK);
        return DataLossText.describeResult(run)
                .map(words -> Stream.of(listChanges().count() > 1 ? plan + ": " + words : words))
                .orElse(isPastReturn ? risks.map(words -> plan + " warned: \"" + words + "\"") : Stream.empty());
    }

    List<String> listLeftToDo() {
        var items = new ArrayList<String>();
        runs.stream()
                .filter(one -> !one.run().state().isOver())
                .map(one -> "Plan " + one.shortId() + " is open. Say `brief " + one.shortId() + "`.")
                .forEach(items::add);
        var unfinished = findLastChange().filter(last -> last.state().isOver() && last.state() != RunState.DONE);
        unfinished.flatMap(last -> new RunSummary(last).findRemainingWork()).ifPresent(items::add);
        runs.stream()
                .filter(one -> one.run().state() == RunState.DONE)
                .flatMap(one -> CompletedRunText.listLastingWork(one.run().plan()))
                .distinct()
                .forEach(items::add);
        var told = String.join(" ", items);
        var kept = runs.stream()
                .flatMap(one -> KeptFile.leftBy(one.run().plan(), one.entries()).stream())
                .filter(file -> !told.contains(file.path()))
                .collect(Collectors.groupingBy(KeptFile::host, LinkedHashMap::new, Collectors.toList()));
        var hosts = new ArrayList<String>();
        kept.forEach((host, files) -> hosts.add(host + " keeps "
                + Amounts.list(files.stream().map(KeptFile::describe).toList()) + "."));
        if (!hosts.isEmpty()) {
            var count = kept.values().stream().mapToInt(List::size).sum();
            items.add(String.join(" ", hosts) + " " + adviseOnDeleting(count == 1 ? "it" : "them"));
        }
        return items;
    }

    private String adviseOnDeleting(String pronoun) {
        if (hasSeenLoss || listChanges().anyMatch(one -> mayHaveKeptOnlyCopy(one.run()))) {
            return "Do not delete " + pronoun + " before you are sure that no data is missing, because the old data"
                    + " may have writes that the cluster lacks.";
        }
        return isRepaired
                ? "You can delete " + pronoun + " once `health` shows that all members are up. Type the full path,"
                        + " because the files in use are in the same directory."
                : "Keep " + pronoun + " until the cluster is healthy again.";
    }

    private static boolean mayHaveKeptOnlyCopy(RunProgress run) {
        var remarks = run.plan().remarks();
        return new DataLossText(run.plan()).describePlanned().isPresent()
                || remarks.has(Remark.Kind.DATA_RISK)
                || remarks.has(Remark.Kind.STRANDED_WRITES);
    }

    /// Accepting a loss changes no host, and counts all the same.
    static boolean isChange(RunProgress run) {
        return run.hasChangedAnything()
                || (run.state() == RunState.DONE && run.plan().givesUpData());
    }

    private Stream<RunRecap> listChanges() {
        return runs.stream().filter(one -> isChange(one.run()));
    }

    private Optional<RunProgress> findLastChange() {
        return listChanges().map(RunRecap::run).reduce((_, later) -> later);
    }
}
