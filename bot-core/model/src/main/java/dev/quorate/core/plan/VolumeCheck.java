package dev.quorate.core.plan;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What planning decides on hosts, and only a run can decide for pods, whose volumes are not read before an approval.
/// A pod that fails such a check stays held, so the next plan knows its data and says on its card what is lost.
public sealed interface VolumeCheck extends Check {

    /// The volumes take the backup of the survivor, and the data of the new members. `databaseBytes` counts only
    /// without a survivor.
    record EnoughSpace(Optional<Address> survivor, List<Address> newMembers, long databaseBytes)
            implements VolumeCheck {
        public EnoughSpace {
            newMembers = List.copyOf(newMembers);
        }

        @Override
        public String words() {
            return "each volume has enough free space";
        }

        @Override
        public Verdict on(ClusterState seen) {
            var survivorBytes = survivor.flatMap(seen::facts).map(HostView.Facts::memberBytes);
            var forMember =
                    DiskSpace.forMember(survivorBytes.map(DiskSpace::databaseIn).orElse(databaseBytes));
            var verdicts = Stream.concat(
                    survivor.stream().map(host -> checkSpace(seen, host, DiskSpace.forCopy(survivorBytes.orElse(0L)))),
                    newMembers.stream().map(host -> checkSpace(seen, host, forMember)));
            return VerdictFactory.requireAll(verdicts, words());
        }

        private static Verdict checkSpace(ClusterState seen, Address host, long needed) {
            return VerdictFactory.checkDataDir(seen, host, _ -> {
                var free = seen.facts(host).orElseThrow().freeBytes();
                return VerdictFactory.holdsIf(
                        free >= needed,
                        "the volume of " + host + " has " + Amounts.bytes(free) + " free, and needs "
                                + Amounts.bytes(needed) + ". Enlarge its claim, or delete old backups on it");
            });
        }
    }

    /// The volume has the intact data of a voter of this cluster. It is not certainly behind `revision`, which
    /// the card has promised.
    record UsableSource(Address host, ClusterId cluster, long revision) implements VolumeCheck {
        @Override
        public String words() {
            return host + " has intact data of this cluster, up to revision " + revision + " at least";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(seen, host, data -> {
                if (data.wal().isEmpty() || data.damaged()) {
                    return halt("the volume of " + host
                            + (data.damaged() ? " has a damaged write-ahead log" : " has no etcd data"));
                }
                return data.end().isEmpty() || data.database().isEmpty()
                        ? VerdictFactory.reportUnreadRevision(host)
                        : checkCopy(
                                seen,
                                data.wal().get(),
                                data.database().get(),
                                Copy.of(data, seen.lineage()).orElseThrow());
            });
        }

        private Verdict checkCopy(ClusterState seen, WalIdentity wal, DatabaseEnd database, Copy copy) {
            if (!wal.cluster().equals(cluster)) {
                return halt("the data on " + host + " belongs to cluster " + wal.cluster()
                        + ", which the card did not name");
            }
            if (copy.isEmpty() || copy.timeline() == HistoryBreak.Timeline.CURRENT) {
                return halt(host + " has " + copy.words() + ", and none of the data that the cluster has lost");
            }
            var isVoter = database.members().stream().anyMatch(one -> one.id().equals(wal.member()) && !one.learner());
            if (!isVoter) {
                return halt("the data on " + host + " is not that of a voting member");
            }
            var tooOld = database.clusterVersion().filter(stored -> stored.isAtLeast(3, 1, 0) && !stored.hasLearners());
            if (tooOld.isPresent() && seen.hosts().size() > 1) {
                return halt("the data on " + host + " is of etcd " + VersionStep.line(tooOld.get())
                        + ", so the other pods could not join as learners");
            }
            return Copy.atRevision(Optional.of(cluster), revision, seen.lineage())
                            .isAheadOf(copy)
                    ? halt(host + " has only " + copy.words() + ", and the cluster has had revision " + revision)
                    : Verdict.holds(host + " has " + copy.words());
        }
    }

    /// None of these volumes has newer data than what a restore brings back: this revision of that cluster.
    record NothingNewer(List<Address> hosts, Optional<ClusterId> cluster, long revision) implements VolumeCheck {
        public NothingNewer {
            hosts = List.copyOf(hosts);
        }

        @Override
        public String words() {
            return "there is no data after revision " + revision + " on " + Amounts.list(hosts);
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.requireAll(
                    hosts.stream()
                            .map(host -> VerdictFactory.checkDataDir(seen, host, data -> compare(seen, host, data))),
                    words());
        }

        /// Without its database, a log restores nothing. Data that was written since a loss is given up on the card.
        private Verdict compare(ClusterState seen, Address host, HostView.DataDirectory data) {
            if (data.wal().isPresent() && data.end().isEmpty() && !data.damaged()) {
                return VerdictFactory.reportUnreadRevision(host);
            }
            var restored = Copy.atRevision(cluster, revision, seen.lineage());
            return Copy.of(data, seen.lineage())
                    .filter(copy -> copy.timeline() != HistoryBreak.Timeline.CURRENT && copy.mayBeAheadOf(restored))
                    .map(Copy::words)
                    .or(() -> new KeptCopies(seen)
                            .recoverableCopies()
                            .filter(aside -> aside.host().equals(host)
                                    && Copy.of(aside, seen.lineage()).timeline() != HistoryBreak.Timeline.CURRENT
                                    && Copy.of(aside, seen.lineage()).isAheadOf(restored))
                            .map(aside -> "revision " + aside.revision() + " in " + aside.path())
                            .findFirst())
                    .map(newer -> halt(host + " has " + newer + ", and this restore would go back to revision "
                            + revision + ". The card did not say so"))
                    .orElseGet(() -> data.damaged()
                            ? Verdict.unchecked(
                                    "I found no newer data, but the write-ahead log on " + host + " is damaged")
                            : Verdict.holds(words()));
        }
    }

    private static Verdict halt(String why) {
        return Verdict.never(why + ". No data was changed. End this run with `abort`, and ask " + BotCommand.DIAGNOSE);
    }
}
