package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Readiness.Obstacle;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The preflight checks of a plan. Decides what to ask the hosts so that the steps of a plan can finish, and what
/// their answers mean. Pure.
public final class Trial {
    private final Plan plan;
    private final ClusterState seen;
    private final List<Effects> remainingEffects;
    private final List<Need> needs;
    private final List<Need.Startable> starts;
    private final PeerPaths paths;

    /// Covers the steps from number `first` on.
    public Trial(Plan plan, int first, ClusterState seen) {
        this.plan = plan;
        this.seen = seen;
        remainingEffects =
                plan.steps().stream().skip(first - 1L).map(Step::effects).toList();
        needs = remainingEffects.stream()
                .flatMap(effects -> effects.needs().stream())
                .distinct()
                .toList();
        starts = needsOfType(Need.Startable.class).toList();
        var added = starts.stream()
                .filter(start -> UnstartedMember.at(start.host(), seen).isPresent())
                .map(Need.Startable::peerUrl);
        var newcomers = Stream.concat(needsOfType(Need.Newcomer.class).map(Need.Newcomer::peerUrl), added);
        var moving = new HashMap<MemberId, Url>();
        plan.actions(Action.UpdatePeerUrl.class).forEach(update -> moving.put(update.member(), update.peerUrl()));
        // Nothing in a pod could try a connection.
        var onHosts = starts.stream()
                .filter(start -> plan.podOn(start.host()).isEmpty())
                .toList();
        paths = PeerPaths.of(onHosts, newcomers.collect(Collectors.toSet()), moving, seen);
    }

    private <T extends Need> Stream<T> needsOfType(Class<T> kind) {
        return needs.stream().filter(kind::isInstance).map(kind::cast);
    }

    public Set<Probe> probes() {
        return Stream.concat(probesOfSteps(), paths.probes()).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the endpoint at which to try the bot's login, if a step needs it and the cluster has a leader.
    public Optional<Url> administration() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && needs.contains(new Need.Administration())
                ? seen.answeringAs(health.leader()).map(leader -> leader.endpoint())
                : Optional.empty();
    }

    /// Returns the snapshot that the steps send to the hosts, if any.
    public Optional<Snapshot> snapshot() {
        return needsOfType(Need.SnapshotFile.class).findFirst().flatMap(need -> findSnapshot(need.path()));
    }

    /// `rights` is whether etcd lets the bot change the members; `damaged` is the snapshot, if it no longer fits
    /// its checksum. A probe without a result counts for nothing.
    public Readiness judge(
            Map<Probe, Probe.Result> results, Optional<Probe.Result> rights, Optional<Snapshot> damaged) {
        var obstacles = new ArrayList<Obstacle>();
        var tried = new ArrayList<String>();
        var untriedKinds = new LinkedHashMap<String, Set<String>>();
        if (rights.orElse(null) instanceof Probe.Result.Unmet(var why)) {
            obstacles.add(new Obstacle(
                    "etcd does not let me change its members: " + why + ".",
                    "Give my user or my certificate etcd's role `root`, or correct `auth` in my configuration."));
        }
        damaged.ifPresent(snapshot -> obstacles.add(new Obstacle(
                "The snapshot " + snapshot.path() + " is damaged: it does not match its checksum.",
                "Put a good copy of that file back, or name an older snapshot.")));
        for (var probe : probesOfSteps().distinct().toList()) {
            var host = probe.host();
            switch (results.get(probe)) {
                case null -> {}
                case Probe.Result.Met _, Probe.Result.Reset _ -> tried.add(ProbeText.describeKind(probe));
                // `why` is the host's own clause, which names the file.
                case Probe.Result.Unmet(var why) ->
                    obstacles.add(new Obstacle("On " + host + ", " + why + ".", ProbeText.describeCure(probe)));
                case Probe.Result.Untried(var why) ->
                    untriedKinds
                            .computeIfAbsent(" on " + host + ": " + why + ".", _ -> new LinkedHashSet<>())
                            .add(ProbeText.describeKind(probe));
                case Probe.Result.Unreached(var why) ->
                    obstacles.add(new Obstacle(
                            "I cannot run commands on " + host + ": " + why + ".",
                            "Make SSH and sudo work on " + host + "."));
            }
        }
        var untried = new ArrayList<String>();
        untriedKinds.forEach(
                (rest, kinds) -> untried.add("I could not check " + Amounts.list(List.copyOf(kinds)) + rest));
        needs.forEach(need -> checkInObservation(need).ifPresent(obstacles::add));
        if (!results.isEmpty()) {
            tried.sort(null);
            rights.ifPresent(result -> {
                if (result instanceof Probe.Result.Untried(var why)) {
                    untried.add("I could not check my permissions in etcd: " + why + ".");
                } else {
                    tried.add("my permissions in etcd");
                }
            });
            paths.blocked(results).forEach(port -> obstacles.add(new Obstacle(port.words(), "Check " + port.cure())));
            paths.describeProbedPaths(results).ifPresent(tried::add);
            paths.describeUnprobedPaths(results).ifPresent(untried::add);
        }
        return new Readiness(obstacles, tried, untried);
    }

    private Stream<Probe> probesOfSteps() {
        return needs.stream().flatMap(need -> switch (need) {
            case Probe probe -> Stream.of(probe);
            case Need.Startable(var host, _) ->
                seen.unit(host).stream().flatMap(unit -> new StartNeeds(host, unit).fileProbes());
            case Need.Newcomer(var url) ->
                starts.stream()
                        .filter(start -> start.peerUrl().equals(url))
                        .flatMap(start -> spaceProbes(start.host(), DiskSpace.forMember(databaseBytes())));
            case Need.SpaceForCopy(var host) ->
                seen.facts(host).stream().flatMap(facts -> spaceProbes(host, DiskSpace.forCopy(facts.memberBytes())));
            case Need.SnapshotFile(var host, var path) ->
                findSnapshot(path).stream().flatMap(found -> spaceProbes(host, DiskSpace.forMember(found.bytes())));
            case Need.Administration _, Need.NoAlarm _, Need.OwnDisk _ -> Stream.empty();
        });
    }

    private Stream<Probe> spaceProbes(Address host, long bytes) {
        return plan.focus().stream()
                .filter(focus -> focus.address().equals(host))
                .map(HostFocus::dataDirectory)
                .map(directory -> new Probe.Space(host, directory, bytes));
    }

    /// What answers now says nothing about the size of data that a disaster plan brings back.
    private long databaseBytes() {
        var sizes = seen.answered().stream().mapToLong(view -> view.status().dbBytes());
        return plan.risk() == Risk.DISASTER ? 0 : sizes.max().orElse(0);
    }

    private Optional<Snapshot> findSnapshot(String path) {
        return seen.snapshots().stream()
                .filter(snapshot -> snapshot.isSourceOf(path))
                .findFirst();
    }

    private Optional<Obstacle> checkInObservation(Need need) {
        return switch (need) {
            case Need.NoAlarm(var kind)
            when isBlockedByAlarm(kind) ->
                Optional.of(new Obstacle(
                        "The cluster has a " + kind + " alarm, so it refuses writes.",
                        "Say `diagnose` to see the cause and how to fix it."));
            case Need.SnapshotFile(_, var path)
            when findSnapshot(path).isEmpty() ->
                Optional.of(new Obstacle(
                        "The snapshot " + path + " is gone or has changed.",
                        "Put the file back, or choose another snapshot."));
            case Need.NoAlarm _,
                    Need.SnapshotFile _,
                    Probe _,
                    Need.Administration _,
                    Need.Startable _,
                    Need.Newcomer _,
                    Need.SpaceForCopy _,
                    Need.OwnDisk _ -> Optional.empty();
        };
    }

    /// A disaster plan does not go on with the members that report the alarm now.
    private boolean isBlockedByAlarm(Alarm.Kind kind) {
        return plan.risk() != Risk.DISASTER
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.alarms().stream().anyMatch(alarm -> alarm.kind() == kind)
                && remainingEffects.stream()
                        .noneMatch(effects -> effects.explains().contains(new Effects.Fact.Alarms(kind)));
    }
}
