package dev.quorate.runbooks.simulation;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Inspects the cluster directly, bypassing network, clock and bot. Checks that the bot's observations are true and
/// that it acts on what was approved.
final class GroundTruth {
    private static final Duration LONG_AGO = Duration.ofSeconds(15);
    /// For this long after a fault, the bot's observations may be out of date.
    private static final Duration SETTLED = Duration.ofSeconds(30);

    private final World world;
    private Duration struck = Duration.ZERO;
    /// Since when each host has the boot id that it has.
    private final Map<Address, Boot> boots = new HashMap<>();

    /// When this process posted each plan.
    private final Map<RunId, Duration> posted = new HashMap<>();

    private record Boot(String id, Duration since) {}

    GroundTruth(World world) {
        this.world = world;
    }

    /// Notes that a fault on a host has started or ended.
    void isStruck() {
        struck = world.time.elapsed();
    }

    /// An act takes effect now; `host` is empty for a call to etcd.
    void acts(RunProgress run, Optional<Address> host) {
        if (!isUnderWay(run)) {
            isAsPlanned(run);
        }
        if (!run.mark().isUndo()) {
            host.ifPresent(at -> isSameBoot(run, at));
        }
    }

    private boolean isUnderWay(RunProgress run) {
        return world.memory.auditRecord().entries(run.run()).stream()
                        .filter(entry -> entry.event() instanceof RunEvent.Intended)
                        .count()
                > 1 + run.concurrentSteps().size();
    }

    /// Checks that before a run's first action the members are those that the approvers saw. If no member could be
    /// asked, the plan counts hosts and their disks, where a removed member may have left its data.
    private void isAsPlanned(RunProgress run) {
        var planned = run.request().plan().start().seats();
        var there = world.cluster.members();
        if (planned.stream().anyMatch(Arithmetic.Seat::healthy)
                && planned.stream().noneMatch(seat -> seat.id().isNobody())
                && (planned.size() != there.size()
                        || !planned.stream().allMatch(seat -> there.stream().anyMatch(one -> isSame(seat, one))))) {
            throw new InvariantViolation(
                    "the first act of " + run.run() + " meets members " + there + ", planned for " + planned);
        }
    }

    /// If the member list could not be read, the plan has no ids.
    private static boolean isSame(Arithmetic.Seat seat, Member member) {
        return (seat.id().equals(MemberId.NOBODY) || seat.id().equals(member.id()))
                && member.hasPeerUrl(seat.peerUrl())
                && member.voter() == seat.voter();
    }

    /// Checks that no forward step runs on a host that has rebooted unless that is on record, once the reboot is
    /// visible.
    private void isSameBoot(RunProgress run, Address host) {
        var planned = run.baseline().facts().get("boot/" + host);
        if (planned != null
                && boot(host)
                        .filter(boot -> !boot.id().equals(planned))
                        .filter(boot ->
                                world.time.elapsed().compareTo(boot.since().plus(LONG_AGO)) > 0)
                        .isPresent()) {
            throw new InvariantViolation(run.mark() + " is walked on " + host + ", whose reboot is not on record");
        }
    }

    private Optional<Boot> boot(Address host) {
        if (world.cluster.observe(host, Optional.empty(), Duration.ofSeconds(5)) instanceof HostView.Reached reached) {
            var id = reached.facts().bootId();
            return Optional.of(boots.compute(
                    host, (_, known) -> known != null && known.id().equals(id) ? known : new Boot(id, struck)));
        }
        return Optional.empty();
    }

    /// A newly started bot does not know how much time passed before its start.
    void begins() {
        posted.clear();
    }

    void recorded(RunEntry entry, RunProgress run) {
        switch (entry.event()) {
            case RunEvent.Proposed _ -> posted.put(entry.run(), world.time.elapsed());
            case RunEvent.Voted(var vote, _) when vote instanceof Vote.Yes -> isInTime(run);
            case RunEvent.Verified verified -> {
                isBacked(verified);
                isTrue(run, verified.mark());
            }
            default -> {}
        }
    }

    /// Checks that a plan posted by this process is approved before it expires, however the wall clock is set. The
    /// check allows one tick of delay.
    private void isInTime(RunProgress run) {
        var since = posted.get(run.run());
        var late = run.request().rule().expires().plus(World.TICK);
        if (since != null && world.time.elapsed().compareTo(since.plus(late)) > 0) {
            throw new InvariantViolation(
                    run.run() + " is approved " + world.time.elapsed().minus(since) + " after it was posted");
        }
    }

    /// A claim names when and where it was seen.
    private void isBacked(RunEvent.Verified verified) {
        var evidence = verified.evidence();
        if (evidence.source().isBlank() || (evidence.took().isNegative() && world.time.skew.isZero())) {
            throw new InvariantViolation(verified.mark() + " is proven by nothing: " + evidence);
        }
    }

    private void isTrue(RunProgress run, Mark mark) {
        var now = world.time.elapsed();
        if (now.compareTo(struck.plus(SETTLED)) < 0) {
            return;
        }
        if (proof(run, mark).on(seen(run)) instanceof Verdict.Not(var why, _)) {
            throw new InvariantViolation(
                    mark + " of " + run.run() + " is on record as proven, and it is not so: " + why);
        }
    }

    private static Check proof(RunProgress run, Mark mark) {
        var step = run.request().plan().step(mark.step());
        return mark.isUndo()
                ? step.undo() instanceof Undo.By(_, _, var undone) ? undone : new Check.Anything()
                : step.after();
    }

    /// Returns the endpoints of members, to reach those that joined after the start.
    List<Url> newMembers() {
        var inventory = world.cluster.inventory(List.of());
        return world.cluster.members().stream()
                .filter(Member::started)
                .flatMap(member -> member.peerUrls().stream())
                .flatMap(url -> inventory.endpointAt(url.address()).stream())
                .toList();
    }

    private ClusterState seen(RunProgress run) {
        var inventory = world.cluster.inventory(List.of());
        var deadline = Duration.ofSeconds(5);
        var endpoints = new ArrayList<>(inventory.endpoints());
        endpoints.addAll(newMembers());
        return ClusterState.of(
                inventory.name(),
                world.time.wall(),
                endpoints.stream()
                        .map(url -> world.cluster.observe(url, deadline))
                        .toList(),
                inventory.hosts().stream()
                        .map(host -> world.cluster.observe(
                                host,
                                run.request().plan().focus().stream()
                                        .filter(one -> one.address().equals(host))
                                        .findFirst(),
                                deadline))
                        .map(this::withLog)
                        .toList(),
                world.cluster.listSnapshots());
    }

    /// A step that compares logs is judged by the logs.
    private HostView withLog(HostView host) {
        return host.seen()
                .flatMap(facts -> facts.data()
                        .map(data -> world.cluster.readWal(host.address(), data.path(), Duration.ofSeconds(5))
                                        instanceof WalResult.Read(var end, var database, _)
                                ? facts.withDataDirectory(data.withLogAndDatabase(Optional.of(end), database))
                                : facts))
                .<HostView>map(facts -> new HostView.Reached(host.address(), host.evidence(), facts))
                .orElse(host);
    }
}
