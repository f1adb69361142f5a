package dev.quorate.core.plan;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The expected quorum at each step, if every step succeeds.
public record Forecast(List<Row> rows) {
    /// The quorum before a step, at its worst moment, and after it. `cannotBeSpared` lists the hosts of the healthy
    /// voters whose failure alone would lose the cluster during that step.
    public record Row(int step, Quorum before, Quorum during, Quorum after, List<String> cannotBeSpared) {
        public Row {
            cannotBeSpared = List.copyOf(cannotBeSpared);
        }
    }

    public Forecast {
        rows = List.copyOf(rows);
    }

    /// Forecasts from who votes and who is healthy before the first step; for a runbook that has no Plan yet.
    public static Forecast of(Arithmetic start, List<Step> steps) {
        var rows = new ArrayList<Row>();
        var restores = listRestores(steps);
        var now = start;
        for (var number = 1; number <= steps.size(); number++) {
            var change = steps.get(number - 1).action().change();
            var next = applyStep(now, steps.get(number - 1), restores);
            var during = change instanceof Change.None ? next.quorum() : now.during(change);
            rows.add(new Row(number, now.quorum(), during, next.quorum(), listCriticalVoters(now, next)));
            now = next;
        }
        return new Forecast(rows);
    }

    static List<Action.RestoreData> listRestores(List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step.action().as(Action.RestoreData.class).stream())
                .toList();
    }

    /// A restore asks no guard, so its steps name no change of the quorum. They still stop the members, and replace
    /// them with the founders of the new cluster.
    static Arithmetic applyStep(Arithmetic now, Step step, List<Action.RestoreData> restores) {
        var effects = step.effects();
        if (restores.contains(step.action())) {
            return new Arithmetic(restores.stream()
                    .map(made -> new Arithmetic.Seat(
                            MemberId.NOBODY, made.peerUrl(), made.peerUrl().host(), true, false))
                    .toList());
        }
        var stops = effects.stops() || effects.etcd() instanceof Effects.Lifecycle.LeftToKubelet;
        if (stops && !restores.isEmpty() && effects.via() instanceof Effects.Via.Host(var host)) {
            var restoredThere = restores.stream()
                    .filter(made -> made.host().equals(host))
                    .map(Action.RestoreData::peerUrl)
                    .toList();
            for (var seat : now.seats()) {
                if (seat.address().equals(host) || restoredThere.contains(seat.peerUrl())) {
                    return now.apply(new Change.Stop(seat.id()));
                }
            }
        }
        return now.apply(effects.quorum());
    }

    private static List<String> listCriticalVoters(Arithmetic before, Arithmetic after) {
        var names = new TreeSet<String>();
        before.cannotBeSpared().forEach(seat -> names.add(seat.where()));
        after.cannotBeSpared().forEach(seat -> names.add(seat.where()));
        return List.copyOf(names);
    }

    public Row row(int step) {
        return rows.get(step - 1);
    }

    public Quorum first() {
        return rows.getFirst().before();
    }

    /// Returns the first row with the lowest failure tolerance.
    public Row worst() {
        return rows.stream()
                .reduce((a, b) -> b.during().failureTolerance() < a.during().failureTolerance() ? b : a)
                .orElseThrow();
    }

    public Quorum last() {
        return rows.getLast().after();
    }

    /// One clause about the window in which a single failure stops the cluster. Empty when there is none, or when the
    /// plan leaves the quorum alone.
    public Optional<String> window() {
        var fragile =
                rows.stream().filter(row -> !row.cannotBeSpared().isEmpty()).toList();
        var quorums = rows.stream().flatMap(row -> Stream.of(row.during(), row.after()));
        if (fragile.isEmpty() || quorums.allMatch(first()::equals)) {
            return Optional.empty();
        }
        var who = fragile.stream()
                .flatMap(row -> row.cannotBeSpared().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        var steps = fragile.size() == 1
                ? "step " + fragile.getFirst().step()
                : "steps " + fragile.getFirst().step() + " to "
                        + fragile.getLast().step();
        return Optional.of("during " + steps + ", losing " + String.join(" or ", who) + " stops the cluster");
    }

    /// Warns if the plan ends with an even number of voters: the extra member can fail, and it raises the majority by
    /// one. Empty if the number is odd.
    public Optional<String> warning() {
        var voters = last().voters();
        return voters > 0 && voters % 2 == 0
                ? Optional.of("The cluster will have " + voters + " members. " + describeEvenSize(voters))
                : Optional.empty();
    }

    private static String describeEvenSize(int voters) {
        return voters == 2
                ? "Losing either one stops the cluster."
                : "It can then lose only " + (voters / 2 - 1) + ", the same as a cluster of " + (voters - 1) + ".";
    }
}
