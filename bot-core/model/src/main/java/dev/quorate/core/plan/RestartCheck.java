package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A check of the plans that restart a running member. `version` is the etcd that the plan found installed on the
/// host, and empty if the host does not tell. `healthy` is how many voters were healthy then.
public sealed interface RestartCheck extends Check {
    /// The host was tried just now, and it and the cluster are as planned. This package cannot see the detectors, so
    /// the engine asks them what the preflight check means, among its guards.
    record ComesBack(Address host, String version, int healthy) implements RestartCheck {
        @Override
        public String words() {
            return "the certificates, settings, program and disk on " + host + " allow etcd to start again";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.RESTART);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> seen.supervisor(host).isPresent()
                            ? checkNextStart(seen, health)
                            : Verdict.not(VerdictFactory.explainUnseenHost(seen, host)));
        }

        private Verdict checkNextStart(ClusterState seen, ClusterHealth.Clear health) {
            var installed =
                    seen.facts(host).flatMap(HostView.Facts::etcdVersion).map(Version::toString);
            if (!version.isEmpty() && !installed.equals(Optional.of(version))) {
                return Verdict.not("the plan is for etcd " + version + ", and " + host + " now has "
                        + installed.orElse("an etcd whose version I cannot read"));
            }
            if (health.quorum().healthy() < healthy) {
                return Verdict.not(describeDownVoters(health));
            }
            // Only the files of a unit can be tried in advance.
            return seen.unit(host).isEmpty()
                            || seen.exam().of(host).flatMap(HostExam::nextStart).isPresent()
                    ? Verdict.holds(words())
                    : Verdict.not(
                            "I could not inspect " + host + ", so I cannot tell whether etcd would start again there");
        }
    }

    /// The member has read through the quorum, which it can only once it has applied all that the leader had
    /// committed, and it stays healthy. A learner cannot read like that, so it only has to follow the leader.
    record Steady(MemberId member, String version) implements RestartCheck {
        @Override
        public String words() {
            return "the member has caught up" + (version.isEmpty() ? "" : ", runs etcd " + version)
                    + " and stays healthy for " + Amounts.duration(lasting());
        }

        /// etcd itself counts a peer as connected after this time. Clients need it too, to dial the member again.
        @Override
        public Duration lasting() {
            return Duration.ofSeconds(5);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(seen, health -> {
                var name = VerdictFactory.describeMember(health, member);
                return switch (health.health().get(member)) {
                    case null -> Verdict.never(name + " is no longer in the cluster");
                    case ClusterHealth.Down(var why) -> Verdict.not(name + " has not caught up: " + why);
                    case ClusterHealth.Healthy(_, var runs, _) ->
                        version.isEmpty() || version.equals(runs.toString())
                                ? Verdict.holds(name + " runs etcd " + runs + " and has caught up with the leader")
                                : Verdict.never(name + " runs etcd " + runs + ", and the plan expects " + version);
                };
            });
        }
    }

    /// The undo of a stop: the unit was asked to start. That the mask is gone is not enough, since the step after the
    /// stop lifts it and starts nothing.
    record Resumed(Address host, String unit) implements RestartCheck {
        @Override
        public String words() {
            return unit + " on " + host + " is not masked, and was started";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(
                    seen,
                    host,
                    found -> found.masked() || found.activeState().equals("inactive")
                            ? Verdict.not(unit + " is " + (found.masked() ? "masked" : "stopped"))
                            : Verdict.holds(unit + " is " + found.activeState()));
        }
    }

    /// The units that depend on etcd are as the plan found them. Those in `starting` were in a crash loop or waited
    /// for etcd, so it is enough that systemd tries them again.
    record DependentsRun(Address host, List<String> running, List<String> starting) implements RestartCheck {
        public DependentsRun {
            running = List.copyOf(running);
            starting = List.copyOf(starting);
        }

        @Override
        public String words() {
            return units().isEmpty()
                    ? "no other unit has to run on " + host
                    : "systemd runs " + String.join(", ", units()) + " on " + host;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, _ -> {
                var missing = findMissingUnits(seen);
                return missing.isEmpty()
                        ? Verdict.holds(words())
                        : Verdict.not("systemd does not run " + String.join(", ", missing) + " on " + host);
            });
        }

        public List<String> units() {
            return Stream.concat(running.stream(), starting.stream()).toList();
        }

        public List<String> findMissingUnits(ClusterState seen) {
            var found = seen.dependentUnits(host);
            Predicate<DependentUnits.Unit> isBack =
                    unit -> starting.contains(unit.name()) ? unit.isUp() : unit.state() == DependentUnits.State.RUNNING;
            return units().stream()
                    .filter(name -> found.findUnit(name).filter(isBack).isEmpty())
                    .toList();
        }
    }

    private static String describeDownVoters(ClusterHealth.Clear health) {
        return health.downVoters().stream()
                .map(voter -> voter.where() + " is down")
                .collect(Collectors.joining(", and "));
    }
}
