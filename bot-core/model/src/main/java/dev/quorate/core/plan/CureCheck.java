package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import java.util.Optional;
import java.util.Set;

/// A check of the plans that repair a host and start its member from the data that it has.
public sealed interface CureCheck extends Check {

    /// No member answers from this host as a voter of a quorum, so stopping etcd there costs nothing.
    record ServesNobody(Address host) implements CureCheck {
        @Override
        public String words() {
            return "etcd on " + host + " serves no clients";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return seen.isServingAt(host)
                    ? Verdict.never("etcd on " + host + " serves clients again")
                    : Verdict.holds("etcd on " + host + " serves no clients");
        }
    }

    record Mounted(Address host, String directory) implements CureCheck {
        @Override
        public String words() {
            return directory + " on " + host + " is mounted";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(seen, host, _ -> {
                var absent = seen.facts(host).orElseThrow().symptoms().absentMounts();
                var isMounted =
                        absent.stream().noneMatch(mount -> mount.directory().equals(directory));
                return VerdictFactory.holdsIf(isMounted, directory + (isMounted ? " is mounted" : " is not mounted"));
            });
        }
    }

    /// No file of the member is closed to this user.
    record OwnedBy(Address host, String user) implements CureCheck {
        @Override
        public String words() {
            return "the data on " + host + " belongs to " + user;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(seen, host, data -> {
                var others = seen.facts(host).orElseThrow().ownersBesides(user);
                return others.isEmpty()
                        ? Verdict.holds(data.path() + " belongs to " + user)
                        : Verdict.not("files in " + data.path() + " belong to " + String.join(" and ", others));
            });
        }
    }

    /// The cluster of one on this host has no higher revision than the real cluster. It is asked while it runs, and
    /// its files are read once it is stopped.
    record NotAhead(Address host) implements CureCheck {
        @Override
        public String words() {
            return host + " has no higher revision than the other members";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var stray = Stray.in(seen).filter(found -> found.host().equals(host));
            if (stray.isPresent()) {
                return compareRevisions(stray.get().revision(), stray.get().health());
            }
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> VerdictFactory.checkDataDir(
                            seen,
                            host,
                            data -> data.database().isPresent()
                                    ? compareRevisions(data.database().get().revision(), health)
                                    : Verdict.not("I cannot read the revision on " + host)));
        }

        private Verdict compareRevisions(long revision, ClusterHealth.Clear health) {
            var both = host + " has revision " + revision + ", and the others have " + health.revision();
            return revision > health.revision() ? Verdict.never(both) : Verdict.holds(both);
        }
    }

    /// The member that was added at this host has still not joined, so nothing that the host has is needed.
    /// `givenUp` is the cluster of one whose writes the card has declared lost.
    record NeverJoined(Address host, MemberId member, Optional<ClusterId> givenUp) implements CureCheck {
        @Override
        public String words() {
            return "the member on " + host + " has never joined, and its host has no data that the cluster needs";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var unstarted = UnstartedMember.at(host, seen)
                    .filter(found -> found.member().id().equals(member));
            if (unstarted.isEmpty()) {
                return Verdict.not("no member list has the member on " + host + " as unstarted any more");
            }
            var isGivenUp =
                    givenUp.isPresent() && givenUp.equals(seen.host(host).flatMap(Lineage::logOn));
            var data = unstarted.get().data();
            return !isGivenUp && (data == UnstartedMember.Data.OTHER || data == UnstartedMember.Data.STRAY)
                    ? Verdict.not(host + " has data now that the cluster may need")
                    : Verdict.holds("the member on " + host + " has never joined");
        }
    }

    /// Starting etcd on this host loses no data, there or elsewhere.
    record SafeToStart(Address host, ClusterId cluster, int voters) implements CureCheck {
        @Override
        public String words() {
            return host + " holds its member's data of cluster " + cluster
                    + ", and a start overwrites no committed write";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return switch (StartSafety.toRejoin(seen, host, cluster, voters).verdict()) {
                case StartVerdict.Safe _, StartVerdict.Final _ ->
                    Verdict.holds(
                            "the data on " + host + " belongs to this member, and starting etcd there loses no data");
                case StartVerdict.Unsafe(_, var why, var remedy) ->
                    Verdict.never(why + " End this run with `abort`. "
                            + VerdictFactory.dropFinalPeriod(
                                    remedy.forHaltedRun().inOneLine()));
                case StartVerdict.Unknown(var why, _) -> Verdict.not(VerdictFactory.dropFinalPeriod(why));
            };
        }
    }
}
