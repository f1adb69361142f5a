package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.data.ForeignDataCause;
import dev.quorate.core.detect.data.MisplacedWalCause;
import dev.quorate.core.detect.data.RebootstrappedCluster;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate.Condition;
import dev.quorate.core.detect.survey.Candidate.History;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the copies in an observation, and classifies each once. Each list has the most promising copy first.
record CandidateLister(ClusterState seen) {

    Optional<Candidate> findServing() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        var copy = Copy.of(health, seen);
        return Optional.of(new Candidate(new Location.Serving(), Optional.of(copy), placeOf(copy), Condition.USABLE));
    }

    /// Among equals a voter comes first, and then the lower address, so the order of the hosts decides nothing.
    List<Candidate> listMembers() {
        var hosts = Stream.concat(
                        TrustedMemberList.voterHosts(seen).stream().sorted(),
                        seen.addresses().stream().sorted())
                .distinct();
        var absent = new RebuildCommands(seen).absentHosts();
        var second = findSecondCluster();
        var members = hosts.map(host -> toMember(host, absent.contains(host), second.contains(host)))
                .toList();
        return Copy.furthestFirst(members, Candidate::copy);
    }

    private Candidate toMember(Address host, boolean isAbsent, boolean isOfSecondCluster) {
        var copy = Copy.on(host, seen);
        var condition = isAbsent ? Condition.UNREACHABLE : findCondition(host, copy);
        var runsThoughRetired = new RetiredHosts(seen).isRetiredByPlan(host) && !new RetiredHosts(seen).isRetired(host);
        var history = isOfSecondCluster || runsThoughRetired ? History.SECOND_CLUSTER : findHistory(host, copy);
        return new Candidate(new Location.OnMember(host, findClusterId(host, copy)), copy, history, condition);
    }

    private Condition findCondition(Address host, Optional<Copy> copy) {
        var observed = ObservedHost.at(host, seen);
        var pod = ObservedPod.at(host, seen);
        if (new RetiredHosts(seen).isRetired(host)) {
            return Condition.RETIRED;
        }
        if (new RestoredData(seen).holdsForeignRestore(host)
                || observed.filter(MisplacedWalCause::hasOldWal).isPresent()) {
            return Condition.HALF_RESTORED;
        }
        if (pod.isPresent() && pod.get().canRunHelper() && isUnread(pod.get(), copy)) {
            return Condition.UNREAD;
        }
        if (copy.isPresent() && isEmpty(copy.get())) {
            return Condition.EMPTY;
        }
        if (observed.isPresent() && DamagedDataCause.barsRecovery(observed.get())) {
            var hasDatabase = seen.database(host).isPresent() && DamagedDataCause.mayHaveWholeDatabase(observed.get());
            return hasDatabase ? Condition.DATABASE_ONLY : Condition.DAMAGED;
        }
        return copy.isPresent() ? Condition.USABLE : findConditionOfFiles(host, pod);
    }

    private Condition findConditionOfFiles(Address host, Optional<ObservedPod> pod) {
        var data = seen.data(host).orElse(null);
        if (data == null) {
            return pod.filter(ObservedPod::isReportedEmpty).isPresent() ? Condition.EMPTY : Condition.UNREACHABLE;
        }
        if (data.wal().isEmpty()) {
            return Condition.EMPTY;
        }
        return data.damaged() ? Condition.DAMAGED : Condition.UNMEASURED;
    }

    /// A survivor may answer, and ignore a leader that lacks its writes. Its answer then says little about its volume.
    private boolean isUnread(ObservedPod pod, Optional<Copy> copy) {
        return pod.mayHaveUnreadData()
                || (pod.isLeftOutOfLoss() && pod.host().data().isEmpty() && copy.isPresent() && !isEmpty(copy.get()));
    }

    /// In a cluster that never had a write, a copy without keys lacks nothing.
    private boolean isEmpty(Copy copy) {
        return copy.isEmpty()
                && (DataPresence.of(seen.lineage().reached(), seen.lineage().v2())
                                .hasData()
                        || SnapshotCatalog.of(seen).all().stream()
                                .anyMatch(snapshot -> DataPresence.ofDatabase(snapshot.revision())
                                        .hasData()));
    }

    private History findHistory(Address host, Optional<Copy> copy) {
        var lineage = seen.lineage();
        if (new RestoredData(seen).holdsForeignRestore(host)) {
            return History.FOREIGN;
        }
        var id = seen.wal(host).map(WalIdentity::cluster);
        if (new RestoredData(seen).holdsUnusedRestore(host)
                && id.filter(own -> lineage.knows(own) && !lineage.had().contains(own))
                        .isPresent()) {
            return History.ABORTED_RESTORE;
        }
        if (copy.isPresent()) {
            return placeOf(copy.get());
        }
        return ObservedPod.at(host, seen)
                        .filter(ObservedPod::hasServedSinceLoss)
                        .isPresent()
                ? History.SINCE_LOSS
                : History.OURS;
    }

    private static History placeOf(Copy copy) {
        return switch (copy.timeline()) {
            case LOST -> History.BEFORE_LOSS;
            case CURRENT -> History.SINCE_LOSS;
            case UNKNOWN -> History.OURS;
        };
    }

    private Optional<ClusterId> findClusterId(Address host, Optional<Copy> copy) {
        var isUnreadVolume = seen.data(host).isEmpty()
                && ObservedPod.at(host, seen)
                        .filter(pod -> pod.canRunHelper() && !pod.isReportedEmpty())
                        .isPresent();
        var known = seen.wal(host).map(WalIdentity::cluster).or(() -> copy.flatMap(Copy::cluster));
        if (known.isPresent() || !isUnreadVolume) {
            return known;
        }
        return seen.lineage()
                .continuity()
                .openBreak()
                .map(open -> open.lost().cluster())
                .or(seen.lineage()::current);
    }

    /// Returns the hosts that have founded a second cluster with the same id. A move to new disks looks like that too,
    /// so without a quorum the members must also reject each other.
    private List<Address> findSecondCluster() {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            var copies = new Copies(seen, health);
            return copies.unique().stream()
                    .filter(copies::hasFoundedSecondCluster)
                    .toList();
        }
        var founders = RebootstrappedCluster.findFounders(seen);
        var isCertain = !founders.isEmpty()
                && seen.lineage().continuity().openBreak().isEmpty()
                && ObservedHost.all(seen)
                        .flatMap(host -> new ForeignDataCause().detect(host).stream())
                        .findAny()
                        .isPresent();
        return isCertain ? founders : List.of();
    }

    List<Candidate> listBackups() {
        var ofThisHistory = new KeptCopies(seen).recoverableCopies().toList();
        var backups = seen.aside().stream()
                .filter(aside -> !aside.name().equals("member"))
                .sorted(Comparator.comparing(AsideCopy::host).thenComparing(AsideCopy::path))
                .map(aside -> toBackup(aside, ofThisHistory.contains(aside)));
        return Copy.furthestFirst(backups.toList(), Candidate::copy);
    }

    private Candidate toBackup(AsideCopy aside, boolean isOfThisHistory) {
        var copy = Copy.of(aside, seen.lineage());
        var canBeMoved = DataMove.findFocus(aside.host(), seen).isPresent()
                && seen.unit(aside.host()).filter(HostView.UnitFacts::masked).isEmpty();
        var isByHand = !isOfThisHistory && isSetAsideByHand(aside, copy);
        return new Candidate(
                new Location.Backup(aside),
                Optional.of(copy),
                isOfThisHistory || isByHand ? placeOf(copy) : History.UNVERIFIED,
                !canBeMoved ? Condition.UNREACHABLE : isByHand ? Condition.SET_ASIDE_BY_HAND : Condition.USABLE);
    }

    /// Whether neither a plan nor the bot's advice has set it aside, and it has the data that is missing: writes that
    /// the cluster has lost, or the same first keys and the highest revision that the bot has seen.
    private boolean isSetAsideByHand(AsideCopy aside, Copy copy) {
        var lineage = seen.lineage();
        if (DataMove.isOwnLabel(aside.suffix())) {
            return false;
        }
        if (lineage.continuity().openBreak().isPresent()) {
            return copy.timeline() == HistoryBreak.Timeline.LOST;
        }
        // After a restore without a jump, only the history before it has gone as far as `reached`.
        return seen.before()
                        .filter(then -> aside.revision() >= then.revision()
                                && (then.revision() >= lineage.reached() || aside.revision() < lineage.reached()))
                        .isPresent()
                && aside.database()
                        .filter(stored -> !stored.contradicts(lineage.oldestKeys(), List.of()))
                        .isPresent();
    }

    List<Candidate> listFolders() {
        var folders = new ArrayList<Candidate>();
        for (var host : seen.addresses().stream().sorted().toList()) {
            var ofPod = ObservedPod.at(host, seen).flatMap(ObservedPod::findEarlierPlace);
            var ofHost = seen.host(host)
                    .map(new KeptCopies(seen)::listEarlierFolders)
                    .orElse(List.of());
            Stream.concat(ofPod.stream(), ofHost.stream()).forEach(path -> folders.add(toFolder(host, path)));
        }
        return Copy.furthestFirst(folders, Candidate::copy);
    }

    private Candidate toFolder(Address host, String path) {
        var copy = new KeptCopies(seen).findAt(host, path + "/member").map(aside -> Copy.of(aside, seen.lineage()));
        return new Candidate(
                new Location.Folder(host, path),
                copy,
                copy.map(CandidateLister::placeOf).orElse(History.OURS),
                copy.map(read -> read.isEmpty() ? Condition.EMPTY : Condition.USABLE)
                        .orElse(Condition.UNREAD));
    }

    /// The restore that loses no write comes first, then the one that the snapshots point to, and then the furthest.
    List<Candidate> listRestores(Optional<RestoreChoice> choice, Optional<RestoreReach> beyondDeletion) {
        var chosen = Stream.concat(beyondDeletion.stream(), choice.stream().map(RestoreChoice::best));
        var newest = choice.flatMap(RestoreChoice::afterLoss).stream();
        var ofFirstCluster = RebootstrappedCluster.earlierSnapshots(seen);
        return Stream.of(chosen, new KeptCopies(seen).restores().stream(), newest)
                .flatMap(reaches -> reaches)
                .distinct()
                .map(reach -> toRestore(reach, ofFirstCluster.contains(reach.snapshot())))
                .toList();
    }

    private Candidate toRestore(RestoreReach reach, boolean isOfFirstCluster) {
        var copy = reach.toCopy(seen.lineage());
        var history = isOfFirstCluster ? History.BEFORE_LOSS : placeOf(copy);
        if (isAbandoned(reach)) {
            history = History.ABANDONED;
        } else if (isShared(reach)) {
            history = History.SHARED;
        }
        return new Candidate(new Location.Restore(reach), Optional.of(copy), history, Condition.USABLE);
    }

    boolean isShared(RestoreReach reach) {
        var open = seen.lineage().continuity().openBreak().orElse(null);
        return open != null
                && reach.toCopy(seen.lineage()).timeline() == HistoryBreak.Timeline.UNKNOWN
                && reach.isSharedAfter(open, seen);
    }

    /// A revision from before the last loss was settled cannot be higher than one that the cluster has had since,
    /// unless it is of another history.
    private boolean isAbandoned(RestoreReach reach) {
        var snapshot = reach.snapshot();
        var settled = seen.lineage().snapshots().settled().orElse(Instant.MIN);
        var isBeyondLaterSighting = seen.before()
                .filter(then -> snapshot.provenance().cluster().equals(Optional.of(then.cluster()))
                        && reach.revision() > then.revision()
                        && !reach.at().orElse(snapshot.at()).isAfter(settled))
                .isPresent();
        return isBeyondLaterSighting || (seen.lineage().trail().isInGap(snapshot.at()) && !snapshot.isOfAnotherTool());
    }
}
