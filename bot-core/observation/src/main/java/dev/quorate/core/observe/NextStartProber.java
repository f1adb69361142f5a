package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.start.StaleMembers;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.StartNeeds;
import dev.quorate.core.port.Clock;
import dev.quorate.core.remedy.BotCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Reads the diagnostics of all members, and meanwhile tries on their hosts what the next start would read.
record NextStartProber(ClusterReader cluster, Clock clock) {
    /// Somebody waits for the answer to a question.
    private static final Duration ANSWER_DEADLINE = Duration.ofSeconds(3);
    private static final Duration RETRY_DEADLINE = Duration.ofSeconds(8);

    /// Enough to start a container.
    private static final Duration PLAN_DEADLINE = Duration.ofSeconds(20);
    /// A larger database takes too long to read while somebody waits for a plan.
    private static final long MAX_BYTES = 512L << 20;

    ClusterState probeForAnswer(ClusterState seen, DiagnosticsReader.ParallelRead meanwhile)
            throws InterruptedException {
        return probeKeyPairs(diagnoseAndProbe(seen, runningHosts(seen), false, meanwhile), ANSWER_DEADLINE);
    }

    /// For the second answer to a question: tries again, and for longer, where a host was too slow for the first.
    ClusterState probeSlowHosts(ClusterState first) throws InterruptedException {
        var hosts = runningHosts(first).stream()
                .filter(host -> first.exam()
                        .of(host)
                        .filter(NextStartProber::hasUntriedProbes)
                        .isPresent())
                .toList();
        var checks = new ConcurrentHashMap<Address, StartTrial>();
        var _ = BatchRunner.mapAllInParallel(
                hosts, host -> probeHost(host, first, false, RETRY_DEADLINE).map(found -> checks.put(host, found)));
        return withResults(first, Map.of(), checks);
    }

    private static boolean hasUntriedProbes(HostExam diagnostics) {
        return diagnostics
                .nextStart()
                .filter(check -> check.untried().isEmpty())
                .isEmpty();
    }

    /// With a focus, only that host is tried. Once it is stopped there is nothing left to ask.
    ClusterState probeBeforeStop(ClusterState seen, Optional<HostFocus> focus, DiagnosticsReader.ParallelRead meanwhile)
            throws InterruptedException {
        var hosts = runningHosts(seen).stream()
                .filter(host -> focus.map(HostFocus::address).orElse(host).equals(host))
                .toList();
        if (focus.isPresent()) {
            return hosts.isEmpty() ? seen : diagnoseAndProbe(seen, hosts, true, meanwhile);
        }
        var tried = probeKeyPairs(diagnoseAndProbe(seen, hosts, true, meanwhile), PLAN_DEADLINE);
        var lists = new HashMap<Address, StartTrial>();
        hosts.forEach(host -> checkStoredMembers(host, seen).ifPresent(check -> lists.put(host, check)));
        return withResults(tried, Map.of(), lists);
    }

    /// etcd reads its key at each handshake. With a wrong one it runs on, and only somebody new finds it down.
    private ClusterState probeKeyPairs(ClusterState seen, Duration deadline) {
        var checks = new HashMap<Address, StartTrial>();
        for (var view : seen.endpoints()) {
            var host = view.endpoint().address();
            var handshake =
                    seen.exam().of(view.endpoint()).filter(vitals -> vitals.clientPort() instanceof Contact.Tls);
            if (view instanceof EndpointView.Silent silent
                    && (silent.kind() == EndpointView.Silence.TLS || silent.kind() == EndpointView.Silence.OTHER)
                    && handshake.isEmpty()) {
                var keys = seen.unit(host).filter(HostView.UnitFacts::running).stream()
                        .flatMap(unit -> new StartNeeds(host, unit).all(false).stream())
                        .filter(Probe.KeyPair.class::isInstance)
                        .toList();
                if (!keys.isEmpty()) {
                    checks.put(host, StartNeeds.judge(keys, cluster.hosts().probe(host, keys, deadline)));
                }
            }
        }
        // What was found must not get lost with diagnostics that came too late.
        var bare = new HashMap<Address, HostExam>();
        checks.forEach((host, check) -> {
            if (!check.lacks().isEmpty() && seen.exam().of(host).isEmpty()) {
                bare.put(host, HostExam.ofLog(List.of()));
            }
        });
        return withResults(seen, bare, checks);
    }

    private static List<Address> runningHosts(ClusterState seen) {
        return seen.answered().stream()
                .map(view -> view.endpoint().address())
                .filter(host -> seen.unit(host).filter(unit -> !unit.masked()).isPresent())
                .distinct()
                .toList();
    }

    private ClusterState diagnoseAndProbe(
            ClusterState seen, List<Address> hosts, boolean isForPlan, DiagnosticsReader.ParallelRead meanwhile)
            throws InterruptedException {
        var checks = new ConcurrentHashMap<Address, StartTrial>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var probing = hosts.stream()
                    .map(host -> threads.submit(
                            () -> probeHost(host, seen, isForPlan, isForPlan ? PLAN_DEADLINE : ANSWER_DEADLINE)
                                    .map(found -> checks.put(host, found))))
                    .toList();
            var diagnosed = new DiagnosticsReader(cluster, clock).addDiagnostics(seen, true, meanwhile);
            var _ = BatchRunner.awaitAll(probing);
            return withResults(diagnosed, isForPlan ? rereadSlowHosts(diagnosed) : Map.of(), checks);
        }
    }

    /// Gives more time to the hosts whose diagnostics came too late. One without certificates can do without it.
    private Map<Address, HostExam> rereadSlowHosts(ClusterState seen) throws InterruptedException {
        var hosts = runningHosts(seen).stream()
                .filter(host -> seen.exam().of(host).isEmpty())
                .toList();
        var byHost = new HashMap<>(new HostDiagnosticsReader(cluster).read(hosts, seen, PLAN_DEADLINE));
        hosts.stream()
                .filter(host -> listProbes(host, seen, false).stream().noneMatch(Probe.KeyPair.class::isInstance))
                .forEach(host -> byHost.compute(
                        host, (_, read) -> read == null || read.isUnread() ? HostExam.ofLog(List.of()) : read));
        return byHost;
    }

    /// Empty if the host did not answer.
    private Optional<StartTrial> probeHost(Address host, ClusterState seen, boolean mayRunImage, Duration deadline) {
        var probes = listProbes(host, seen, mayRunImage);
        var results = probes.isEmpty()
                ? Map.<Probe, Probe.Result>of()
                : cluster.hosts().probe(host, probes, deadline);
        var check = StartNeeds.judge(probes, results);
        return check.lacks().isEmpty() && results.values().stream().anyMatch(Probe.Result.Unreached.class::isInstance)
                ? Optional.empty()
                : Optional.of(check);
    }

    private static List<Probe> listProbes(Address host, ClusterState seen, boolean mayRunImage) {
        var probes = new ArrayList<>(new StartNeeds(host, seen.unit(host).orElseThrow()).all(mayRunImage));
        if (findUpgradeTo36(host, seen).isPresent()) {
            seen.data(host).ifPresent(data -> probes.add(new Probe.WithoutV2(host, data.path())));
        }
        return probes;
    }

    private static Optional<Member> findUpgradeTo36(Address host, ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        return health.members().stream()
                .filter(member -> member.isAt(host))
                .filter(member -> VersionStep.of(seen, member, host).stream()
                        .anyMatch(step -> step.kind() == VersionStep.Kind.NEXT_MINOR
                                && step.to().minor() == 6))
                .findFirst();
    }

    private static ClusterState withResults(
            ClusterState seen, Map<Address, HostExam> late, Map<Address, StartTrial> checks) {
        var diagnostics = seen.exam();
        var hosts = new HashMap<>(diagnostics.hosts());
        hosts.putAll(late);
        checks.forEach((host, check) -> hosts.computeIfPresent(
                host,
                (_, known) -> known.withNextStart(
                        Optional.of(known.nextStart().map(check::and).orElse(check)))));
        return seen.withExam(diagnostics.withHosts(hosts));
    }

    /// etcd 3.6 takes the members from its database, where 3.5 only wrote them.
    private Optional<StartTrial> checkStoredMembers(Address host, ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        return findUpgradeTo36(host, seen)
                .flatMap(member -> seen.answeringAs(member.id()).stream().findFirst())
                .map(view -> view.status().dbBytes() > MAX_BYTES
                        ? new StoredMembers.Unread("it is too large to read now")
                        : cluster.etcd().readStoredMembers(view.endpoint(), UpgradeInspector.readDeadline(view)))
                .map(stored -> compareMembers(host, stored, health));
    }

    private static StartTrial compareMembers(Address host, StoredMembers stored, ClusterHealth.Clear health) {
        return switch (stored) {
            case StoredMembers.Unread(var why) ->
                new StartTrial(
                        List.of(),
                        List.of("I did not read the member list in the database of " + host + " (" + why
                                + "). Ask `check upgrade 3.6` before you approve."));
            case StoredMembers.Listed(var records) -> {
                var stale = StaleMembers.of(records, health);
                var entries = Stream.concat(
                        stale.learners().stream().map(voter -> voter.where() + " as a learner"),
                        stale.removed().stream()
                                .map(one -> "the removed member " + one.id().hex()));
                var cure = "Install the newest 3.5 on every member instead, and ask " + BotCommand.RESTART_MEMBERS
                        + ". Then ask `check upgrade 3.6`.";
                var lacks = entries.map(what -> "its database still lists " + what
                                + ", and etcd 3.6 reads its member list from the database")
                        .map(why -> new StartTrial.Lack(StartTrial.Kind.VERSION, why, cure));
                yield new StartTrial(lacks.toList(), List.of());
            }
        };
    }
}
