package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A check on members, evaluated from what the endpoints report.
public sealed interface ClusterCheck extends Check {
    /// The member is listed and does not answer, so the reason for replacing it still applies.
    record StillDown(MemberId member) implements ClusterCheck {
        @Override
        public Optional<Check> reason() {
            return Optional.of(this);
        }

        @Override
        public String words() {
            return "the member is still down";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberById(
                    seen,
                    member,
                    (health, found) -> health.health().get(member) instanceof ClusterHealth.Down(var why)
                            ? Verdict.holds(found.where() + " is down: " + why)
                            : Verdict.never(found.where() + " answers again"));
        }
    }

    /// The newest verified snapshot was made for this plan.
    record SnapshotSince(Instant since) implements ClusterCheck {
        @Override
        public String words() {
            return "a verified snapshot from " + Utc.day(since) + " or later exists";
        }

        @Override
        public Verdict on(ClusterState seen) {
            // A scheduled one does not stand in for the plan's own, because retention deletes it.
            return seen.snapshots().stream()
                    .filter(one -> !one.at().isBefore(since) && !one.isDatedAfter(seen.at()))
                    .filter(one -> one.provenance().maker() == Provenance.Maker.PLAN && !isOfAnotherPlan(one))
                    .findFirst()
                    .map(one -> Verdict.holds("the snapshot has " + Amounts.bytes(one.bytes()) + " and revision "
                            + one.revision() + ", and is stored as " + one.path()))
                    .orElse(Verdict.not("there is no verified snapshot for this plan yet"));
        }

        /// A plan names its snapshot by the second in which it was made.
        private boolean isOfAnotherPlan(Snapshot one) {
            return one.fileName().matches(".*-\\d{8}T\\d{6}Z\\.db")
                    && !one.fileName().endsWith(Utc.forFileName(since) + ".db");
        }
    }

    record Leads(MemberId member) implements ClusterCheck {
        @Override
        public String words() {
            return "member " + member + " is the leader";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> VerdictFactory.holdsIf(
                            health.leader().equals(member), VerdictFactory.describeLeader(health)));
        }
    }

    /// Somebody leads, and it is not this member.
    record LedByAnother(MemberId member) implements ClusterCheck {
        @Override
        public String words() {
            return "member " + member + " is no longer the leader";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> VerdictFactory.holdsIf(
                            !health.leader().isNobody() && !health.leader().equals(member),
                            VerdictFactory.describeLeader(health)));
        }
    }

    record Absent(MemberId member) implements ClusterCheck {
        @Override
        public String words() {
            return "the member is removed";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.member(member).isEmpty()
                            ? Verdict.holds("the member is removed, and the cluster now has "
                                    + Amounts.count(health.members().size(), "member"))
                            : Verdict.not(VerdictFactory.describeMember(health, member) + " is still a member"));
        }
    }

    /// The list has a member with this peer URL and this role, which was not there when the plan was made.
    record Joined(Url peerUrl, boolean learner) implements ClusterCheck {
        @Override
        public String words() {
            return peerUrl + " is in the member list as a " + role();
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.withPeerUrl(peerUrl)
                            .filter(member -> member.learner() == learner)
                            .map(member -> Verdict.holds(words()))
                            .orElse(Verdict.not("the member list has no " + role() + " at " + peerUrl)));
        }

        private String role() {
            return learner ? "learner" : "voter";
        }
    }

    /// A voter with this peer URL is listed. The add itself may cost the quorum: adding to a lone voter does,
    /// until the new member starts. The check then trusts the list of any member that answers, because that list
    /// shows the voter only after the change is applied.
    record Listed(Url peerUrl) implements ClusterCheck {
        @Override
        public String words() {
            return peerUrl + " is in the member list as a voter";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                    ? checkLocalLists(seen)
                    : new Joined(peerUrl, false).on(seen);
        }

        private Verdict checkLocalLists(ClusterState seen) {
            return seen.answered().stream()
                    .filter(view -> view.reading() instanceof EndpointView.NotCurrent(_, var members)
                            && members.stream().anyMatch(member -> member.hasPeerUrl(peerUrl)))
                    .findFirst()
                    .map(view -> Verdict.holds(view.endpoint() + " lists a voter at " + peerUrl
                            + "; there is no quorum until it has started"))
                    .orElse(Verdict.not("no member list has " + peerUrl));
        }
    }

    /// Nobody in the list has this peer URL.
    record NobodyAt(Url peerUrl) implements ClusterCheck {
        @Override
        public String words() {
            return "no member has the peer URL " + peerUrl;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.withPeerUrl(peerUrl)
                            .map(member ->
                                    Verdict.not("member " + member.id() + " already has the peer URL " + peerUrl))
                            .orElse(Verdict.holds(words())));
        }
    }

    /// The member at this peer URL answers at its own endpoint as the id that the list gives it.
    record Answers(Address host, String unit, Url peerUrl) implements ClusterCheck {
        @Override
        public String words() {
            return "etcd on " + host + " answers under its own member id";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberAt(
                    seen, peerUrl, (health, member) -> checkMemberAnswers(seen, health, member));
        }

        private Verdict checkMemberAnswers(ClusterState seen, ClusterHealth.Clear health, Member member) {
            if (health.health().get(member.id()) instanceof ClusterHealth.Healthy(_, var version, _)) {
                return Verdict.holds(host + " answers and runs etcd " + version);
            }
            var stranger = seen.answered().stream()
                    .filter(view -> view.endpoint().address().equals(host))
                    .filter(view -> !view.status().memberId().equals(member.id()))
                    .findFirst();
            return stranger.isPresent()
                    ? Verdict.never(stranger.get().endpoint() + " answers with the member id "
                            + stranger.get().status().memberId() + ", but I expected " + member.id())
                    : Verdict.not(host + " does not answer yet" + describeUnitState(seen));
        }

        private String describeUnitState(ClusterState seen) {
            return seen.supervisor(host)
                    .map(found -> "; " + unit + " " + found.describeState())
                    .orElse("");
        }
    }

    /// The learner's applied index is close to the leader's.
    record CaughtUp(Url peerUrl, long entriesBehind) implements ClusterCheck {
        /// Applied entries that a learner may lack before we ask for its promotion; the server itself wants 90 %.
        public static final long CLOSE_ENOUGH = 1000;

        @Override
        public String words() {
            return "the learner at " + peerUrl + " is less than " + entriesBehind + " entries behind the leader";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(seen, health -> {
                var learner = health.withPeerUrl(peerUrl).flatMap(member -> seen.answeringAs(member.id()));
                var leader = seen.answeringAs(health.leader());
                if (learner.isEmpty() || leader.isEmpty()) {
                    return Verdict.not((learner.isEmpty() ? "the learner on " + peerUrl.host() : "the leader")
                            + " does not answer");
                }
                var applied = learner.get().status().appliedIndex();
                var behind = Math.max(0, leader.get().status().appliedIndex() - applied);
                var state = behind == 0
                        ? "the learner on " + peerUrl.host() + " has caught up with the leader"
                        : "the learner on " + peerUrl.host() + " is " + behind
                                + Amounts.plural(behind, " log entry", " log entries") + " behind the leader";
                return VerdictFactory.holdsIf(behind < entriesBehind, state);
            });
        }
    }

    /// There are exactly `voters` voters, all healthy, no learner or alarm is left, and no revision was lost.
    record AllHealthy(int voters, long revision) implements ClusterCheck {
        @Override
        public String words() {
            return (voters == 1
                            ? "the only member is a healthy voter"
                            : "all " + voters + " members are healthy voters")
                    + ", and the revision is at least " + revision;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(seen, this::checkHealth);
        }

        Verdict checkHealth(ClusterHealth.Clear health) {
            var quorum = health.quorum();
            if (quorum.voters() != voters || health.members().size() != voters) {
                return Verdict.not("I expected " + Amounts.count(voters, "voter") + ", but the members are "
                        + VerdictFactory.describeMembers(health));
            }
            if (quorum.healthy() < voters) {
                return Verdict.not(quorum.words());
            }
            if (!health.alarms().isEmpty()) {
                return Verdict.not("the " + health.alarms().getFirst().kind() + " alarm is raised");
            }
            return health.revision() >= revision
                    ? Verdict.holds(quorum.words() + ", revision " + health.revision() + ", leader "
                            + VerdictFactory.describeMember(health, health.leader()))
                    : Verdict.never("the revision went back from " + revision + " to " + health.revision());
        }
    }

    /// The cluster has this one member and no other, and it is healthy. NOBODY stands for the member of a pod whose
    /// volume was not read for the plan.
    record StandsAlone(MemberId member) implements ClusterCheck {
        @Override
        public String words() {
            return "the cluster has one member, and it is healthy";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(seen, health -> {
                var isAlone = health.members().size() == 1
                        && (member.isNobody() || health.member(member).isPresent());
                return isAlone && health.quorum().healthy() == 1
                        ? Verdict.holds(health.members().getFirst().where()
                                + " is the only member and healthy, revision " + health.revision())
                        : Verdict.not(health.quorum().words() + "; the members are "
                                + VerdictFactory.describeMembers(health) + explainLeftoverLearner(health));
            });
        }

        /// Explains how to remove a leftover learner, which the lone voter is able to do.
        private static String explainLeftoverLearner(ClusterHealth.Clear health) {
            return health.learners().stream()
                    .findFirst()
                    .map(learner -> "; etcd has kept a learner (" + VersionEffect.LONE_START_KEEPS_LEARNER.source()
                            + "). Run `etcdctl member remove " + learner.id() + "`, then say `retry`")
                    .orElse("");
        }
    }

    /// `atLeast` or more voters are healthy, and they have a quorum.
    record HealthyVoters(int atLeast) implements ClusterCheck {
        @Override
        public String words() {
            return "at least " + Amounts.count(atLeast, "voter is healthy and has", "voters are healthy and have")
                    + " a quorum";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.quorum().healthy() >= atLeast
                                    && health.quorum().holds()
                            ? Verdict.holds(health.quorum().words() + ", revision " + health.revision())
                            : Verdict.not(health.quorum().words()));
        }
    }

    /// No endpoint answers: nothing of the old cluster is alive as far as can be seen.
    record NoneAnswers() implements ClusterCheck {
        @Override
        public String words() {
            return "no endpoint answers";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return seen.answered().stream()
                    .findFirst()
                    .map(view -> Verdict.not("etcd still answers at " + view.endpoint()))
                    .orElse(Verdict.holds("etcd answers at no endpoint"));
        }
    }

    record PeerUrlIs(MemberId member, Url peerUrl) implements ClusterCheck {
        @Override
        public String words() {
            return "the member's only peer URL is " + peerUrl;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberById(
                    seen,
                    member,
                    (_, found) -> found.peerUrls().equals(List.of(peerUrl))
                            ? Verdict.holds("the peer URL is " + peerUrl)
                            : Verdict.not("the member's peer URLs are " + found.peerUrls()));
        }
    }
}
