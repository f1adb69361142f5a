package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A check of the plan in which one member goes on alone.
public sealed interface RecoveryCheck extends Check {
    /// The reason to give up a healthy majority: the member does not answer, and its host holds data that they lack.
    /// While they serve they are asked; once they are stopped their files are read.
    record DownWithMore(MemberId member, Address host, List<Address> others) implements RecoveryCheck {
        public DownWithMore {
            others = List.copyOf(others);
        }

        @Override
        public String words() {
            return host + " is still down and holds data that the others lack";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Optional<Check> reason() {
            return Optional.of(this);
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (seen.answeringAs(member).isPresent()) {
                return Verdict.never(host + " answers again, so there may be nothing to recover");
            }
            return ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                            && seen.answered().isEmpty()
                    ? compareByFiles(seen)
                    : VerdictFactory.checkWithQuorum(seen, health -> compareByAnswers(new Copies(seen, health)));
        }

        /// Members under another cluster id have none of this data, whatever their revision.
        private Verdict compareByAnswers(Copies copies) {
            var log = copies.seen().host(host).flatMap(Lineage::logOn);
            if (log.filter(id -> !id.equals(copies.cluster().id())).isPresent()) {
                return Verdict.holds(host + " holds data of cluster " + log.get() + ", and the others answer as "
                        + copies.cluster().id());
            }
            return switch (copies.standing(host)) {
                case Copies.Further _, Copies.Apart _ -> Verdict.holds(copies.words(host));
                case Copies.Covered _, Copies.Ruined _, Copies.Unsure _ ->
                    Verdict.never(host + " no longer shows data that the cluster lacks: " + copies.words(host));
                case Copies.Unread _ -> VerdictFactory.reportUnreadRevision(host);
            };
        }

        private Verdict compareByFiles(ClusterState seen) {
            var own = findFullyReadData(seen, host);
            if (own.isEmpty()) {
                return VerdictFactory.reportUnreadRevision(host);
            }
            for (var other : others) {
                var found = findFullyReadData(seen, other);
                if (found.isEmpty()) {
                    return VerdictFactory.reportUnreadRevision(other);
                }
                if (haveSameEnd(own.get(), found.get())) {
                    return Verdict.never(other + " has the same data as " + host + " now");
                }
            }
            return Verdict.holds("no other host has the data of " + host);
        }

        /// Returns the directory if nothing that is in it is left to read.
        private static Optional<HostView.DataDirectory> findFullyReadData(ClusterState seen, Address host) {
            return seen.data(host)
                    .filter(data -> data.wal().isEmpty() || data.end().isPresent() || data.damaged());
        }

        private static boolean haveSameEnd(HostView.DataDirectory own, HostView.DataDirectory other) {
            return own.end().isPresent()
                    && own.end().equals(other.end())
                    && own.database()
                            .flatMap(DatabaseEnd::newest)
                            .equals(other.database().flatMap(DatabaseEnd::newest));
        }
    }

    /// The log is committed to its end, and the members that join will get all of the database. Checked while etcd is
    /// fenced, by a plan that takes no snapshot for them.
    record Reproducible(Address host) implements RecoveryCheck {
        @Override
        public String words() {
            return new DataCheck.LogCommitted(host).words() + ", and new members will get all its data";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var committed = new DataCheck.LogCommitted(host).on(seen);
            var isReproducible =
                    seen.database(host).filter(DatabaseEnd::reproducible).isPresent();
            return committed instanceof Verdict.Not || isReproducible
                    ? committed
                    : Verdict.never("the database on " + host
                            + " may now have changes that are not in its write-ahead log, and new"
                            + " members would miss them. End this run with `abort`, and ask again for a plan that"
                            + " sends them the database");
        }
    }

    /// Clients may be writing to the member: it answers, or its unit is up and only the bot does not get through.
    record MayServe(MemberId member, Address host) implements RecoveryCheck {
        @Override
        public String words() {
            return "etcd on " + host + " is up";
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (seen.answeringAs(member).isPresent()) {
                return Verdict.holds(host + " answers");
            }
            if (seen.pod(host).isPresent()) {
                return checkPod(seen, seen.pod(host).get());
            }
            return VerdictFactory.checkUnit(
                    seen,
                    host,
                    unit -> unit.running() && unit.activeState().equals("active") && seen.isUnresponsiveAt(host)
                            ? Verdict.holds(unit.name() + " is active, but etcd does not answer me")
                            : Verdict.not(host + " does not answer yet; " + unit.name() + " is " + unit.activeState()
                                    + " (" + unit.subState() + ")"));
        }

        /// Kubernetes does not tell when etcd is ready, so one that keeps running is taken to be.
        private Verdict checkPod(ClusterState seen, PodFacts pod) {
            if (seen.isServingAt(host)) {
                return Verdict.holds(host + " answers");
            }
            var earlier = seen.at().minus(Duration.ofMinutes(1));
            var keepsRunning = pod.repair()
                    .joinContainers()
                    .anyMatch(one -> one.state() instanceof PodFacts.Running(var since) && since.isBefore(earlier));
            return VerdictFactory.holdsIf(
                    keepsRunning,
                    "etcd does not answer me, and " + pod.name() + " " + new StatefulSetPod(pod).describeState());
        }
    }

    /// What can be seen of a restored cluster whose users turn the bot away: each member serves or denies access.
    /// The member list needs a login too, so for a host without a configured endpoint only the unit is known.
    record ServesOrDenies(List<Address> hosts) implements RecoveryCheck {
        public ServesOrDenies {
            hosts = List.copyOf(hosts);
        }

        @Override
        public String words() {
            return "etcd is up on " + hosts.stream().map(Address::value).collect(Collectors.joining(", "));
        }

        @Override
        public Verdict on(ClusterState seen) {
            return hosts.stream()
                    .filter(host -> !isUp(host, seen))
                    .findFirst()
                    .<Verdict>map(host -> Verdict.not("etcd on " + host + " does not serve yet"))
                    .orElseGet(() -> Verdict.holds(words()));
        }

        private static boolean isUp(Address host, ClusterState seen) {
            return seen.endpoints().stream()
                    .filter(view -> view.endpoint().address().equals(host))
                    .findFirst()
                    .map(view -> switch (view) {
                        case EndpointView.Answered answered -> answered.isServing();
                        case EndpointView.Silent silent -> silent.kind() == EndpointView.Silence.DENIED;
                    })
                    .orElseGet(() ->
                            seen.unit(host).filter(HostView.UnitFacts::running).isPresent());
        }
    }

    /// The unit has these settings and is started.
    record StartedWith(HostCheck.Computed settings) implements RecoveryCheck {
        @Override
        public String words() {
            return settings.unit() + " on " + settings.host() + " is started with its usual settings";
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (settings.on(seen) instanceof Verdict.Not not) {
                return not;
            }
            return VerdictFactory.checkUnit(
                    seen,
                    settings.host(),
                    unit -> unit.stopped()
                            ? Verdict.not(unit.name() + " is " + unit.activeState())
                            : Verdict.holds(unit.name() + " is started with its usual settings"));
        }
    }

    /// No alarm is left, except NOSPACE for a database that is at this quota, where the next write would raise it
    /// again.
    record NoOldAlarm(long quota) implements RecoveryCheck {
        /// etcd raises NOSPACE when a request would not fit, so a little before the quota is reached.
        private static final double QUOTA_FULL_RATIO = 0.95;

        @Override
        public String words() {
            return "no alarm is raised, except NOSPACE for a database at its quota of " + Amounts.bytes(quota);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var isFull = seen.answered().stream().anyMatch(view -> view.status().dbBytes() >= QUOTA_FULL_RATIO * quota);
            return VerdictFactory.checkWithQuorum(seen, health -> {
                var old = (isFull ? health.disarmed(Alarm.Kind.NOSPACE) : health).alarms();
                if (!old.isEmpty()) {
                    return Verdict.not("the " + old.getFirst().kind() + " alarm is raised");
                }
                return Verdict.holds(
                        health.alarms().isEmpty()
                                ? "no alarm is raised"
                                : "the database is at its quota, so the alarm NOSPACE stays");
            });
        }
    }

    /// There are exactly `voters` members, all healthy voters. Their database may be full.
    record AllBack(int voters) implements RecoveryCheck {
        @Override
        public String words() {
            return (voters == 1
                            ? "the only member is a healthy voter"
                            : "all " + voters + " members are healthy voters")
                    + ", with no alarm except NOSPACE";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> new ClusterCheck.AllHealthy(voters, 0).checkHealth(health.disarmed(Alarm.Kind.NOSPACE)));
        }
    }

    /// The cluster has this revision or a later one, whatever its alarms.
    record Reached(long revision) implements RecoveryCheck {
        @Override
        public String words() {
            return "revision is at least " + revision;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.revision() >= revision
                            ? Verdict.holds("the cluster is at revision " + health.revision())
                            : Verdict.never("the cluster is at revision " + health.revision()
                                    + ", but I expected at least " + revision));
        }
    }

    /// The log of a former learner is committed to its end, and makes it a voter.
    record SelfPromoted(MemberId member, Address host) implements RecoveryCheck {
        @Override
        public String words() {
            return new DataCheck.LogCommitted(host).words() + ", and they make this member a voter";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var votes = seen.database(host)
                    .filter(stored -> !stored.learners().contains(member))
                    .isPresent();
            return votes
                    ? new DataCheck.LogCommitted(host).on(seen)
                    : Verdict.not("the data on " + host + " does not show it as a voter");
        }
    }

    /// No host on the same side of a split holds more than this one. People have chosen to give up the other sides,
    /// however far their data goes. Checked while etcd is fenced everywhere.
    ///
    /// - `knownAs`: the id that the bot expected before, which the kept side's id takes over from
    record FurthestOfSide(Address host, List<List<Address>> sides, Optional<ClusterId> knownAs)
            implements RecoveryCheck {
        public FurthestOfSide {
            sides = sides.stream().map(List::copyOf).toList();
        }

        @Override
        public String words() {
            return "no host on the same side of the split has newer data than " + host;
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Optional<Check> reason() {
            return Optional.of(this);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var allies = sides.stream()
                    .filter(side -> side.contains(host))
                    .flatMap(List::stream)
                    .filter(other -> !other.equals(host))
                    .toList();
            var verdict = new DataCheck.HoldsMost(host, allies).on(seen);
            return verdict instanceof Verdict.Holds ? Verdict.holds(words()) : verdict;
        }
    }
}
