package dev.quorate.core.plan;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartRequest.Kind;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.fingerprint.FingerprintReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns an action of a plan that may start etcd into the question for the gate. It reads only the steps, so
/// it serves every runbook, and every stored plan.
public record PlannedStarts(Plan plan) {

    /// The start that is about to be made at this step, going forward.
    public StartRequest now(int number, Action action) {
        return buildRequest(number, action, StartRequest.Pending.NOTHING);
    }

    /// The start of this step as planning sees it, while the steps before it are still to come.
    public StartRequest foreseen(int number) {
        var started = new HashSet<Address>();
        var stopped = new HashSet<Address>();
        var changed = new HashSet<Address>();
        for (var step : stepsBefore(number)) {
            step.effects().host().ifPresent(host -> {
                if (step.effects().stops()) {
                    stopped.add(host);
                    started.remove(host);
                } else if (step.effects().runsUnit()) {
                    started.add(host);
                    stopped.remove(host);
                    changed.add(host);
                } else if (step.action().replacesData()) {
                    changed.add(host);
                }
            });
        }
        var snapshot = plan.actions(Action.SendSnapshot.class)
                .map(Action.SendSnapshot::fileName)
                .findFirst();
        return buildRequest(
                number, plan.step(number).action(), new StartRequest.Pending(started, stopped, changed, snapshot));
    }

    /// The start that the undo of this step is about to make.
    public StartRequest undoing(int number, Action action) {
        var forward = now(number, action);
        if (plan.risk() != Risk.DISASTER || hasLoneStart(stepsBefore(number))) {
            return forward;
        }
        if (!plan.hostsBySplitSide().isEmpty()) {
            var own = plan.hostsBySplitSide().stream()
                    .filter(side -> side.contains(forward.host()))
                    .flatMap(List::stream)
                    .toList();
            var others = plan.hostsBySplitSide().stream()
                    .flatMap(List::stream)
                    .filter(host -> !own.contains(host))
                    .collect(Collectors.toSet());
            return forward.forRecoveryUndo(Optional.empty(), others);
        }
        // A majority that served when the plan was made is put back as it was, without the copy that it lacked then.
        var served = new FingerprintReader(plan.fingerprint()).clusterId();
        var downPods = plan.start().seats().stream()
                .filter(seat -> !seat.healthy())
                .map(Arithmetic.Seat::address)
                .filter(host -> plan.podOn(host).isPresent());
        return forward.forRecoveryUndo(
                served.or(() -> forward.cluster().filter(_ -> !plan.makesItAnew())),
                served.isPresent()
                        ? Stream.concat(plan.survivor().stream(), downPods).collect(Collectors.toSet())
                        : Set.of());
    }

    private StartRequest buildRequest(int number, Action action, StartRequest.Pending pending) {
        var host = action.effects().host().orElseThrow();
        var done = stepsBefore(number);
        var members = plan.start();
        for (var step : done) {
            members = members.apply(step.effects().quorum());
        }
        var kind = classifyStart(number, action, members);
        var voters = kind == Kind.RESTORED
                ? plan.founders().size()
                : members.quorum().voters();
        var cluster = Optional.of(plan.clusterId());
        var givenUp = findGivenUpHosts(done, kind);
        var backup = findDataCopy(done, host).filter(_ -> kind == Kind.ALONE);
        var approved = new StartRequest.ApprovedVersion(
                Version.parse(plan.versions()), plan.remarks().has(Remark.Kind.UNKNOWN_VERSION));
        return new StartRequest(
                host, kind, cluster, voters, givenUp, findAcceptedQuota(done), backup, pending, approved);
    }

    private Kind classifyStart(int number, Action action, Arithmetic members) {
        var host = action.effects().host().orElseThrow();
        var done = stepsBefore(number);
        if (action.change() instanceof Change.StandAlone
                && (!hasLoneStart(done) || members.seats().size() == 1)) {
            return Kind.ALONE;
        }
        if (isNewMember(host, number)) {
            return Kind.NEW_MEMBER;
        }
        if (done.stream().anyMatch(step -> step.effects().explains().contains(new Effects.Fact.Identity()))) {
            return Kind.RESTORED;
        }
        return plan.risk() == Risk.DISASTER ? Kind.RECOVER : Kind.REJOIN;
    }

    /// A member is new from the start that finds its host empty until it votes.
    private boolean isNewMember(Address host, int number) {
        var first = IntStream.rangeClosed(1, Math.min(number, plan.steps().size()))
                .filter(at -> plan.step(at).before() instanceof HostCheck.NoData(var empty, _)
                        && empty.equals(host)
                        && plan.step(at).effects().starts().isPresent())
                .max();
        if (first.isEmpty()) {
            return false;
        }
        var firstStart = plan.step(first.getAsInt()).effects().quorum();
        var changes = plan.steps().stream()
                .skip(number - 1L)
                .map(step -> step.action().change());
        return first.getAsInt() == number
                || changes.anyMatch(change ->
                        change instanceof Change.Promote(var url) && firstStart.equals(new Change.Start(url)));
    }

    /// A lone start gives up the old data of all others, until each has joined again. The plan that stops a majority
    /// with less data, or the other sides of a split, gives up theirs in advance.
    private Set<Address> findGivenUpHosts(List<Step> done, Kind kind) {
        var hosts = new HashSet<Address>();
        if (hasLoneStart(done)
                || (kind == Kind.ALONE
                        && (plan.start().quorum().holds()
                                || !plan.hostsBySplitSide().isEmpty()))) {
            plan.fingerprint().hosts().forEach(hosts::add);
            plan.survivor().ifPresent(hosts::remove);
            done.stream()
                    .dropWhile(step -> !(step.effects().quorum() instanceof Change.StandAlone))
                    .filter(step -> step.effects().runsUnit())
                    .forEach(step -> step.effects().host().ifPresent(hosts::remove));
        }
        if (kind == Kind.RESTORED) {
            // The pods that join a restored one keep their old data until then.
            plan.fingerprint().hosts().stream()
                    .filter(host ->
                            plan.podOn(host).isPresent() && !plan.founders().contains(host))
                    .forEach(hosts::add);
        }
        return hosts;
    }

    private static Optional<String> findDataCopy(List<Step> done, Address host) {
        return done.stream()
                .flatMap(step -> step.action().as(Action.CopyData.class).stream())
                .filter(copy -> copy.host().equals(host))
                .map(copy -> copy.dataDirectory() + "/member." + copy.suffix())
                .findFirst();
    }

    private static long findAcceptedQuota(List<Step> done) {
        return done.stream()
                .mapToLong(step -> step.after() instanceof RecoveryCheck.NoOldAlarm(var quota) ? quota : Long.MAX_VALUE)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static boolean hasLoneStart(List<Step> done) {
        return done.stream().anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone);
    }

    private List<Step> stepsBefore(int number) {
        return plan.steps().subList(0, Math.min(number - 1, plan.steps().size()));
    }
}
