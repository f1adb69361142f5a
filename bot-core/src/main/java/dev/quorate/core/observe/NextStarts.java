package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Contact;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.StartTrial;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.VersionStep;
import dev.quorate.core.detect.start.StaleMembers;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.StartNeeds;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Examines all members, and meanwhile tries on their hosts what the next start would read.
record NextStarts(ClusterReader cluster, Clock clock) {
    /// Somebody waits for the answer to a question.
    private static final Duration BRIEFLY = Duration.ofSeconds(3);
    private static final Duration LATER = Duration.ofSeconds(8);

    /// Enough to start a container.
    private static final Duration PATIENTLY = Duration.ofSeconds(20);
    /// A larger database takes too long to read while somebody waits for a plan.
    private static final long MOST_BYTES = 512L << 20;

    ClusterState forQuestion(ClusterState seen, Examiner.Reading meanwhile) throws InterruptedException {
        return withKeys(examined(seen, running(seen), false, meanwhile), BRIEFLY);
    }

    /// For the second answer to a question: tries again, and for longer, where a host was too slow for the first.
    ClusterState again(ClusterState first) throws InterruptedException {
        var hosts = running(first).stream()
                .filter(host -> first.exam()
                        .of(host)
                        .filter(exam -> exam.nextStart()
                                .filter(trial -> trial.untried().isEmpty())
                                .isEmpty())
                        .isPresent())
                .toList();
        var trials = new ConcurrentHashMap<Address, StartTrial>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = Observer.all(hosts.stream()
                    .map(host -> threads.submit(
                            () -> trial(host, first, false, LATER).map(found -> trials.put(host, found))))
                    .toList());
        }
        return noted(first, Map.of(), trials);
    }

    /// With a focus, only that host is tried. Once it is stopped there is nothing left to ask.
    ClusterState beforeStop(ClusterState seen, Optional<HostFocus> focus, Examiner.Reading meanwhile)
            throws InterruptedException {
        var hosts = running(seen).stream()
                .filter(host -> focus.map(HostFocus::address).orElse(host).equals(host))
                .toList();
        if (focus.isPresent()) {
            return hosts.isEmpty() ? seen : examined(seen, hosts, true, meanwhile);
        }
        var tried = withKeys(examined(seen, hosts, true, meanwhile), PATIENTLY);
        var lists = new HashMap<Address, StartTrial>();
        hosts.forEach(host -> storedMembers(host, seen).ifPresent(trial -> lists.put(host, trial)));
        return noted(tried, Map.of(), lists);
    }

    /// etcd reads its key at each handshake. With a wrong one it runs on, and only somebody new finds it down.
    private ClusterState withKeys(ClusterState seen, Duration deadline) {
        var trials = new HashMap<Address, StartTrial>();
        for (var view : seen.endpoints()) {
            var host = view.endpoint().address();
            if (view instanceof EndpointView.Silent silent
                    && (silent.kind() == EndpointView.Silence.TLS || silent.kind() == EndpointView.Silence.OTHER)
                    && seen.exam()
                            .of(view.endpoint())
                            .filter(vitals -> vitals.clientPort() instanceof Contact.Tls)
                            .isEmpty()) {
                var keys = seen.unit(host).filter(HostView.UnitFacts::running).stream()
                        .flatMap(unit -> new StartNeeds(host, unit).all(false).stream())
                        .filter(Probe.KeyPair.class::isInstance)
                        .toList();
                if (!keys.isEmpty()) {
                    trials.put(host, StartNeeds.judge(keys, cluster.hosts().probe(host, keys, deadline)));
                }
            }
        }
        // What was found must not get lost with an examination that came too late.
        var bare = new HashMap<Address, HostExam>();
        trials.forEach((host, trial) -> {
            if (!trial.lacks().isEmpty() && seen.exam().of(host).isEmpty()) {
                bare.put(host, new HostExam(List.of()));
            }
        });
        return noted(seen, bare, trials);
    }

    private static List<Address> running(ClusterState seen) {
        return seen.answered().stream()
                .map(view -> view.endpoint().address())
                .filter(host -> seen.unit(host).filter(unit -> !unit.masked()).isPresent())
                .distinct()
                .toList();
    }

    private ClusterState examined(ClusterState seen, List<Address> hosts, boolean patient, Examiner.Reading meanwhile)
            throws InterruptedException {
        var trials = new ConcurrentHashMap<Address, StartTrial>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var visits = hosts.stream()
                    .map(host -> threads.submit(() -> trial(host, seen, patient, patient ? PATIENTLY : BRIEFLY)
                            .map(found -> trials.put(host, found))))
                    .toList();
            var examined = new Examiner(cluster, clock).in(seen, true, meanwhile);
            var _ = Observer.all(visits);
            return noted(examined, patient ? late(examined) : Map.of(), trials);
        }
    }

    /// Gives more time to the hosts whose examination has none left. One without certificates can do without it.
    private Map<Address, HostExam> late(ClusterState seen) throws InterruptedException {
        var hosts = running(seen).stream()
                .filter(host -> seen.exam().of(host).isEmpty())
                .toList();
        var exams = new HashMap<>(new HostExams(cluster, clock).of(hosts, seen, PATIENTLY));
        hosts.stream()
                .filter(host -> probes(host, seen, false).stream().noneMatch(Probe.KeyPair.class::isInstance))
                .forEach(host -> exams.putIfAbsent(host, new HostExam(List.of())));
        return exams;
    }

    /// Empty if the host did not answer.
    private Optional<StartTrial> trial(Address host, ClusterState seen, boolean mayRunImage, Duration deadline) {
        var probes = probes(host, seen, mayRunImage);
        var results = probes.isEmpty()
                ? Map.<Probe, Probe.Result>of()
                : cluster.hosts().probe(host, probes, deadline);
        var trial = StartNeeds.judge(probes, results);
        return trial.lacks().isEmpty() && results.values().stream().anyMatch(Probe.Result.Unreached.class::isInstance)
                ? Optional.empty()
                : Optional.of(trial);
    }

    private static List<Probe> probes(Address host, ClusterState seen, boolean mayRunImage) {
        var probes = new ArrayList<>(new StartNeeds(host, seen.unit(host).orElseThrow()).all(mayRunImage));
        if (risingTo36(host, seen).isPresent()) {
            seen.data(host).ifPresent(data -> probes.add(new Probe.WithoutV2(host, data.path())));
        }
        return probes;
    }

    private static Optional<Member> risingTo36(Address host, ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear health
                ? health.members().stream()
                        .filter(member -> member.isAt(host))
                        .filter(member -> VersionStep.of(seen, member, host)
                                .filter(step -> step.kind() == VersionStep.Kind.NEXT_MINOR
                                        && step.to().minor() == 6)
                                .isPresent())
                        .findFirst()
                : Optional.empty();
    }

    private static ClusterState noted(ClusterState seen, Map<Address, HostExam> late, Map<Address, StartTrial> trials) {
        var exam = seen.exam();
        var hosts = new HashMap<>(exam.hosts());
        hosts.putAll(late);
        trials.forEach((host, trial) -> hosts.computeIfPresent(
                host, (_, known) -> known.with(known.nextStart().map(trial::and).orElse(trial))));
        return seen.with(new Examination(hosts, exam.endpoints(), exam.runs(), exam.past()));
    }

    /// etcd 3.6 takes the members from its database, where 3.5 only wrote them.
    private Optional<StartTrial> storedMembers(Address host, ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        return risingTo36(host, seen)
                .flatMap(member -> seen.answeringAs(member.id()).stream().findFirst())
                .map(view -> view.status().dbBytes() > MOST_BYTES
                        ? new StoredMembers.Unread("it is too large to read now")
                        : cluster.etcd().members(view.endpoint(), UpgradeLook.deadline(view)))
                .map(stored -> judged(host, stored, health));
    }

    private static StartTrial judged(Address host, StoredMembers stored, ClusterHealth.Clear health) {
        return switch (stored) {
            case StoredMembers.Unread(var why) ->
                new StartTrial(
                        List.of(),
                        List.of("I did not read the members in the database of " + host + " (" + why
                                + "). Ask `check upgrade 3.6` before you approve."));
            case StoredMembers.Listed(var records) -> {
                var stale = StaleMembers.of(records, health);
                yield new StartTrial(
                        Stream.concat(
                                        stale.learners().stream().map(voter -> voter.where() + " as a learner"),
                                        stale.removed().stream()
                                                .map(one -> "the removed member "
                                                        + one.id().hex()))
                                .map(what -> new StartTrial.Lack(
                                        StartTrial.Kind.VERSION,
                                        "its database still lists " + what + ", and etcd 3.6 trusts the database",
                                        "Install the newest 3.5 on every member instead, and ask "
                                                + BotCommand.RESTART_MEMBERS + "." + " Then ask `check upgrade 3.6`."))
                                .toList(),
                        List.of());
            }
        };
    }
}
