package dev.quorate.core.assessment.safety;

import static dev.quorate.core.assessment.safety.StartSafety.refuseForNewerData;
import static dev.quorate.core.assessment.safety.StartSafety.refuseStart;
import static dev.quorate.core.assessment.safety.StartSafety.unreadDataVerdict;

import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Who would vote after a start in a cluster without quorum, and with which data, as the hosts show it. Raft loses
/// nothing as long as no voter has lost data, so this looks for the signs that one has.
record ElectionSafety(ClusterState seen, StartRequest start, ClusterId cluster) {

    /// One member's data. It `votes` if etcd runs or is being started there. It `forgot` if its data is known to be
    /// empty or an older copy.
    private record Voter(Address host, Copy copy, boolean votes, boolean forgot) {
        String describe() {
            return host + (hasNoData() ? " has no data" : " has " + copy.words());
        }

        boolean hasNoData() {
            return forgot && !copy.presence().hasData();
        }

        /// Says how far this member is behind. A database without its log may lag behind what the member has.
        String describeGapTo(Voter newer) {
            if (hasNoData()) {
                return describe();
            }
            var revision = copy.extent().revision();
            var gap = revision == 0 ? 0 : newer.copy.extent().revision() - revision;
            return host + (copy.source() == Copy.Source.DATABASE ? " may lack " : " lacks ")
                    + (gap > 1 ? "about " + gap + " writes" : "writes") + " that " + newer.host + " has";
        }
    }

    /// Returns why the election that follows the start could overwrite committed writes.
    Optional<StartVerdict> checkElection() {
        var all = Copy.furthestFirst(
                relevantHosts().flatMap(host -> readVoter(host).stream()).toList(), voter -> Optional.of(voter.copy()));
        var own = all.stream()
                .filter(voter -> voter.host().equals(start.host()))
                .findFirst()
                .orElseThrow();
        var voting = all.stream().filter(Voter::votes).toList();
        return checkStaleMajority(own, all, voting)
                .or(() -> checkOwnDataOverwritten(own, voting))
                .or(() -> checkRestoredElsewhere(own))
                .or(() -> checkUnreadVoters(all))
                .or(() -> checkRecreatedVoters(own, voting))
                .or(() -> checkForkedHistory(own, all.getFirst()))
                .or(() -> checkLastSeenRevision(voting))
                .or(() -> checkUnobservedVoters(own, all, voting));
    }

    /// Returns why the member must not drop all others: one of them runs, or has more.
    Optional<StartVerdict> checkForceNewCluster() {
        var runningHost = seen.addresses().stream()
                .filter(host -> !host.equals(start.host()) && (isAnswering(host) || (hasWal(host) && isStarted(host))))
                .findFirst();
        if (runningHost.isPresent()) {
            return refuseStart(
                    "etcd runs on " + runningHost.get()
                            + " again. It would interfere with the single-member cluster that the recovery creates.",
                    Remedy.unlessDiagnosed(
                            "Ask `diagnose`, because that member's data may make the recovery unnecessary."));
        }
        var withLog = relevantHosts()
                .filter(host -> !host.equals(start.host())
                        && hasWal(host)
                        && !start.pending().changed().contains(host));
        var others = Copy.furthestFirst(withLog.toList(), host -> Copy.on(host, seen));
        var own = Copy.on(start.host(), seen);
        for (var other : others) {
            var theirs = Copy.on(other, seen);
            if (own.isEmpty() || theirs.isEmpty()) {
                return unreadDataVerdict(own.isEmpty() ? start.host() : other);
            }
            if (theirs.get().isAheadOf(own.get())) {
                var both = theirs.get().words() + ", against " + own.get().words();
                return refuseForNewerData(
                        start.host(), other + " has newer data than " + start.host() + ": " + both + ".");
            }
        }
        return own.flatMap(this::checkDiskRollback);
    }

    /// The disk may have been emptied or rolled back since the plan copied it. Only the numbers count, because less is
    /// known of the backup, and the same data could be placed on the other side of a break.
    private Optional<StartVerdict> checkDiskRollback(Copy own) {
        return seen.aside().stream()
                .filter(copy ->
                        copy.host().equals(start.host()) && start.backup().equals(Optional.of(copy.path())))
                .filter(copy -> Copy.of(copy, seen.lineage()).in(own.timeline()).isAheadOf(own))
                .findFirst()
                .flatMap(copy -> refuseStart(
                        "The data on " + start.host() + " is older than it was: it now has " + own.words()
                                + ". Its backup in " + copy.path() + " has revision " + copy.revision() + ".",
                        Remedy.byHand("`abort` restores the data from the backup. After that, ask `diagnose`.")));
    }

    /// Returns another host on which etcd is started as the same member.
    Optional<Address> findDuplicateMember(WalIdentity wal) {
        return relevantHosts()
                .filter(host -> !host.equals(start.host())
                        && isStarted(host)
                        && seen.wal(host).equals(Optional.of(wal)))
                .findFirst();
    }

    /// Whether etcd has bootstrapped the member again in an emptied directory.
    boolean hasBootstrappedAgain(DataDirectory data) {
        if (data.end().filter(end -> end.term() <= 1).isPresent() && !isNewlyRestored(data)) {
            return true;
        }
        var answer = data.wal().flatMap(wal -> seen.answeringAs(wal.member()));
        var presence = data.presence() == DataPresence.UNKNOWN
                ? answer.map(view -> view.status().presence()).orElse(DataPresence.UNKNOWN)
                : data.presence();
        return presence.isEmpty() && isClusterNonEmpty();
    }

    /// A member that the list has as unstarted has acknowledged nothing.
    private boolean isNewlyRestored(DataDirectory data) {
        var id = data.wal().map(WalIdentity::member);
        return data.presence().hasData()
                && TrustedMemberList.of(seen).members().stream()
                        .anyMatch(member -> !member.started() && id.equals(Optional.of(member.id())));
    }

    private Optional<StartVerdict> checkOwnDataOverwritten(Voter own, List<Voter> voting) {
        return voting.stream()
                .filter(other -> other.copy().mayOverrule(own.copy()))
                .findFirst()
                .flatMap(other -> refuseForNewerData(
                        own.host(),
                        other.describeGapTo(own) + ". If etcd starts on " + own.host() + ", then " + other.host()
                                + " could become leader and overwrite the newer data."));
    }

    /// While data grows there is a quorum that the bot cannot reach, and readings of different moments prove no lack.
    private Optional<StartVerdict> checkStaleMajority(Voter own, List<Voter> all, List<Voter> voting) {
        for (var further : all) {
            var lacking = voting.stream()
                    .filter(voter -> voter.copy().lacksCommittedOf(further.copy()))
                    .toList();
            if (own.copy().mayOverrule(further.copy())
                    || (isMajority(lacking.size()) && Copies.growing(seen).isEmpty())) {

                var behind = (lacking.isEmpty() ? List.of(own) : lacking)
                        .stream().map(voter -> voter.describeGapTo(further)).collect(Collectors.joining(". "));
                var why = behind + ". If etcd starts on " + own.host()
                        + ", a member with older data could become leader, and the newer writes on " + further.host()
                        + " would be lost.";
                return refuseForNewerData(own.host(), why);
            }
        }
        return Optional.empty();
    }

    private Optional<StartVerdict> checkRestoredElsewhere(Voter own) {
        for (var host : relevantHosts().toList()) {
            var copy = Copy.on(host, seen);
            if (copy.isPresent() && !own.copy().isEmpty() && own.copy().isOutdatedBy(copy.get())) {
                var why = "The data on " + own.host() + " is from before a restore, and " + host
                        + " has the restored data.";
                return refuseForNewerData(own.host(), why);
            }
        }
        return Optional.empty();
    }

    /// A member that forgot gives its vote to anybody. That matters if it and the unobserved hosts may have been the
    /// majority that acknowledged a write.
    private Optional<StartVerdict> checkUnreadVoters(List<Voter> read) {
        var unread = relevantHosts()
                .filter(other -> read.stream().noneMatch(voter -> voter.host().equals(other)))
                .filter(other -> isUnobserved(other) || hasWalOfCluster(other))
                .toList();
        var started = unread.stream().filter(this::isStarted).findFirst();
        if (started.isPresent()) {
            return Optional.of(new StartVerdict.Unknown(
                    "etcd is started on " + started.get() + ", and I cannot read the revision of its data.",
                    Remedy.unlessDiagnosed(
                            "Ask again. If the answer is the same, ask " + BotCommand.diagnose(started.get()) + ".")));
        }
        var intact = read.stream().filter(voter -> !voter.forgot()).toList();
        var witnesses = intact.stream()
                .filter(voter -> intact.stream()
                        .anyMatch(other -> other.votes() && !voter.copy().isAheadOf(other.copy())))
                .count();
        var forgetful =
                read.stream().filter(voter -> voter.votes() && voter.forgot()).findFirst();
        if (forgetful.isEmpty() || unread.isEmpty() || !isMajority(voterCount() - witnesses)) {
            return Optional.empty();
        }
        var host = forgetful.get().host();
        var kind = forgetful.get().hasNoData() ? "empty" : "older";

        return refuseStart(
                host + " would vote with " + kind + " data, and " + unread.getFirst()
                        + " may have the newest data. A start could lose that data.",
                new StopAdvice(host, seen)
                        .remedy("Stop etcd on " + host + ".")
                        .thenCommand("Then start etcd on " + start.host() + ".", BotCommand.start(start.host())));
    }

    /// Members that began empty may have written more since than this host ever had.
    private Optional<StartVerdict> checkRecreatedVoters(Voter own, List<Voter> voting) {

        var others = voting.stream()
                .filter(voter -> !voter.equals(own) && hasWalOfCluster(voter.host()))
                .toList();
        Predicate<Voter> hasOwnWrites = other ->
                !other.copy().isEmpty() && (!other.forgot() || other.copy().isAheadOf(own.copy()));
        var isOlder = !others.isEmpty()
                && !own.copy().isEmpty()
                && (isRejoin() || others.stream().anyMatch(hasOwnWrites))
                && others.stream().allMatch(other -> wasCreatedAfterLastWrite(other, own));
        // A recovery compares a member that starts after a majority with that majority, once it serves.
        var startsLast = !isRejoin() && isMajority(others.size());
        return isOlder && !startsLast
                ? refuseStart(
                        "The data on "
                                + Amounts.list(others.stream()
                                        .map(other -> other.host().value())
                                        .toList()) + " was created after the last write on " + own.host()
                                + ". etcd may have started empty there, and could overwrite the data on " + own.host()
                                + ".",
                        Remedy.diagnose().withCaution("Delete nothing.").keepingStopped(own.host()))
                : Optional.empty();
    }

    /// A member that joined after the other's last write would not be behind it. So this one began empty, and the
    /// other would overwrite the writes that it took since. A recovery keeps them, and says so.
    private Optional<StartVerdict> checkForkedHistory(Voter own, Voter furthest) {
        if (!isRejoin()
                || !wasCreatedAfterLastWrite(own, furthest)
                || !own.copy().lacksCommittedOf(furthest.copy())) {
            return Optional.empty();
        }
        return refuseForNewerData(
                own.host(),
                "The data directory on " + own.host() + " was created after the last write on " + furthest.host()
                        + ", but lacks some writes of that member. " + own.host()
                        + " may have started empty and accepted other writes, which a start could lose.");
    }

    private boolean wasCreatedAfterLastWrite(Voter newer, Voter older) {
        var written = seen.data(older.host()).flatMap(DataDirectory::times).map(DataTimes::written);
        var born = seen.data(newer.host()).flatMap(DataDirectory::times).flatMap(DataTimes::born);
        return born.flatMap(at -> written.filter(at::isAfter)).isPresent();
    }

    /// Applies only to a rejoin, because the card of a recovery already shows the revision that the bot has seen.
    private Optional<StartVerdict> checkLastSeenRevision(List<Voter> voting) {
        return seen.before()
                .filter(earlier -> isRejoin() && earlier.cluster().equals(cluster))
                .filter(earlier -> isMajority(voting.stream()
                        .filter(voter -> Copy.of(earlier, seen.lineage()).isAheadOf(voter.copy()))
                        .count()))
                .flatMap(earlier -> refuseStart(
                        "The cluster had revision " + earlier.revision() + ". If etcd starts on " + start.host()
                                + ", members with older data would form a majority, and the newer writes would"
                                + " be lost.",
                        Remedy.byHand("Bring back the member with the newest data first. `diagnose` shows the"
                                + " revision of each member.")));
    }

    /// An unobserved host may run an empty member. That matters while no visible voter has the furthest data.
    private Optional<StartVerdict> checkUnobservedVoters(Voter own, List<Voter> all, List<Voter> voting) {
        var unobserved = relevantHosts()
                .filter(host -> seen.facts(host).isEmpty() && seen.isUnresponsiveAt(host))
                .toList();
        if (!isRejoin() || unobserved.isEmpty() || !isMajority(voting.size() + unobserved.size())) {
            return Optional.empty();
        }
        Predicate<Copy> isMissed =
                copy -> voting.stream().allMatch(voter -> voter.copy().lacksCommittedOf(copy));
        var doubt = ". I cannot reach " + unobserved.getFirst() + ". If " + unobserved.getFirst()
                + " has lost its data and is running, it could elect " + own.host()
                + " as leader, and the newer writes would be lost.";
        return all.stream()
                .filter(further -> isMissed.test(further.copy()))
                .findFirst()
                .flatMap(further -> refuseStart(
                        own.describeGapTo(further) + doubt,
                        Remedy.ofCommand("Start " + further.host() + " first.", BotCommand.start(further.host()))
                                .thenCommand("Then start " + own.host() + ".", BotCommand.start(own.host()))))
                .or(() -> seen.before()
                        .filter(earlier -> isMissed.test(Copy.of(earlier, seen.lineage())))
                        .flatMap(earlier -> refuseStart(
                                "The cluster had revision " + earlier.revision() + ", but " + own.describe() + doubt,
                                Remedy.byHand(
                                        "Bring back " + unobserved.getFirst() + " first, and then ask `diagnose`."))));
    }

    private Optional<Voter> readVoter(Address host) {
        var copy = Copy.on(host, seen).filter(this::isOfThisCluster);
        if (copy.isEmpty()) {
            return mayBootstrap(host) ? Optional.of(new Voter(host, emptyCopy(), true, true)) : Optional.empty();
        }

        var data = seen.data(host);
        var forgot = (copy.get().isEmpty() && isClusterNonEmpty())
                || data.filter(this::hasBootstrappedAgain).isPresent()
                || data.flatMap(DataDirectory::times)
                        .filter(DataTimes::isOfACopy)
                        .isPresent();
        var votes = host.equals(start.host()) || isAnswering(host) || isStarted(host);
        return Optional.of(new Voter(host, copy.get(), votes, forgot));
    }

    /// Whether systemd keeps starting an etcd without data that would take its old id from a static member list.
    private boolean mayBootstrap(Address host) {
        return isStarted(host)
                && seen.data(host).filter(data -> !data.tellsWhoItIs()).isPresent()
                && seen.unit(host)
                        .flatMap(unit -> unit.setting("ETCD_INITIAL_CLUSTER"))
                        .filter(list -> list.contains(","))
                        .isPresent();
    }

    private Copy emptyCopy() {
        var end = Optional.of(new LogEnd(0, 0, 0, 0, false));
        return Copy.unplaced(Copy.Source.LOG, Optional.of(cluster), new DataExtent(1, 1, 0, 0), end, seen.lineage());
    }

    /// Returns the hosts whose data counts. A recovery leaves out those that have retired, as its card does.
    private Stream<Address> relevantHosts() {
        return seen.addresses().stream()
                .filter(host -> host.equals(start.host())
                        || (!start.givenUp().contains(host)
                                && !new RestoredData(seen).holdsForeignRestore(host)
                                && (isRejoin() || !new RetiredHosts(seen).isRetired(host))));
    }

    private boolean isClusterNonEmpty() {
        return seen.before()
                        .filter(earlier ->
                                Copy.of(earlier, seen.lineage()).presence().hasData() && isRejoin())
                        .isPresent()
                || relevantHosts()
                        .flatMap(host -> Copy.on(host, seen).stream())
                        .anyMatch(
                                copy -> isOfThisCluster(copy) && copy.presence().hasData());
    }

    private boolean isOfThisCluster(Copy copy) {
        return copy.cluster().equals(Optional.of(cluster));
    }

    /// Whether the host, or the data directory of its masked unit, could not be seen.
    private boolean isUnobserved(Address host) {
        return seen.facts(host).isEmpty()
                || (seen.unit(host).isPresent() && seen.data(host).isEmpty());
    }

    /// etcd does not start from a damaged log, so only its database counts.
    private boolean hasWal(Address host) {
        return seen.data(host)
                .filter(data -> !data.damaged() || data.database().isPresent())
                .flatMap(DataDirectory::wal)
                .isPresent();
    }

    private boolean hasWalOfCluster(Address host) {
        return hasWal(host) && seen.clusterIdOn(host).equals(Optional.of(cluster));
    }

    private boolean isAnswering(Address host) {
        return !start.pending().stopped().contains(host)
                && seen.findAnswerAt(host).isPresent();
    }

    private boolean isStarted(Address host) {
        return start.pending().started().contains(host)
                || (!start.pending().stopped().contains(host)
                        && seen.unit(host).filter(unit -> !unit.stopped()).isPresent()
                        && seen.data(host).filter(DataDirectory::damaged).isEmpty());
    }

    private boolean isMajority(long votes) {
        return 2 * votes > voterCount();
    }

    private boolean isRejoin() {
        return start.kind() == StartRequest.Kind.REJOIN;
    }

    /// A plan that was made without a member list has counted the endpoints, and some of those may be former members.
    private int voterCount() {
        return Math.min(start.voters(), TrustedMemberList.voterHosts(seen).size());
    }
}
