package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// A host that holds a member's log, with the log's owner and, if known, how far its data goes. A log without entries
/// does not count: its member was wiped and restarted under its old id, and has forgotten what it agreed to.
///
/// - `copy`: read from its files, or reported by a member that answers
/// - `backup`: the directory that has this data, if a plan must first move it into place
record SurvivingMember(Launcher place, WalIdentity log, Optional<Copy> copy, Optional<AsideCopy> backup) {
    /// As many as the filler writes that the bot sends at once.
    private static final int MAX_SKIPPED_WRITES = 32;

    /// A pod whose volume is unread counts, unless its etcd has found that empty. Its member is then NOBODY, and
    /// `expected` stands for its cluster.
    static Optional<SurvivingMember> findOn(Launcher place, ClusterState seen, ClusterId expected) {
        var mayHaveData =
                place instanceof PodLauncher(var pod) && place.host().data().isEmpty() && !pod.isReportedEmpty();
        return place.identity()
                .or(() -> mayHaveData ? Optional.of(new WalIdentity(MemberId.NOBODY, expected)) : Optional.empty())
                .map(log -> new SurvivingMember(place, log, Copy.on(place.address(), seen), Optional.empty()))
                .filter(one -> one.walEnd().filter(end -> end.index() == 0).isEmpty());
    }

    static Optional<SurvivingMember> findAt(Address host, List<SurvivingMember> among) {
        return among.stream().filter(one -> one.address().equals(host)).findFirst();
    }

    static List<Address> hostsOf(List<SurvivingMember> survivors) {
        return survivors.stream().map(SurvivingMember::address).toList();
    }

    Address address() {
        return place.address();
    }

    /// What follows `from` in the command that recovers from it.
    String nameInCommand() {
        return address()
                + backup.map(aside -> " " + BotCommand.BACKUP + " " + aside.word())
                        .orElse("");
    }

    Supervisor supervisor() {
        return place.supervisor();
    }

    /// Whether only the run can tell what is on its volume.
    boolean isUnread() {
        return log.member().isNobody();
    }

    /// Whether no endpoint answers as this member.
    boolean isUnresponsive(ClusterState seen) {
        return seen.answeringAs(log.member()).isEmpty();
    }

    /// The end of a stopped member's log.
    Optional<LogEnd> walEnd() {
        return copy.flatMap(Copy::end);
    }

    /// The database in its files, if they were read.
    Optional<DatabaseEnd> database() {
        return backup.isPresent()
                ? backup.get().database()
                : place.host().data().flatMap(HostView.DataDirectory::database);
    }

    /// The size of its files without the two empty log segments. All other members get this data.
    long databaseBytes() {
        return backup.flatMap(AsideCopy::database)
                .map(DatabaseEnd::bytes)
                .orElseGet(() -> DiskSpace.databaseIn(place.facts().memberBytes()));
    }

    /// Whether its log is known to reach as far as its database. That of a member that answers does.
    boolean hasLoggedAllItApplied(ClusterState seen) {
        if (backup.isEmpty() && !isUnresponsive(seen)) {
            return true;
        }
        return walEnd().flatMap(end -> database().filter(stored -> stored.index() <= end.index()))
                .isPresent();
    }

    Optional<DataExtent> dataExtent() {
        return copy.map(Copy::extent);
    }

    /// Whether the member is a learner according to its own answer or stored list, or to the current member list.
    boolean isLearner(ClusterState seen) {
        return database()
                        .filter(stored -> stored.learners().contains(log.member()))
                        .isPresent()
                || seen.answeringAs(log.member())
                        .filter(view -> view.status().learner())
                        .isPresent()
                || (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && health.member(log.member()).filter(Member::learner).isPresent());
    }

    /// Whether a member list that is not behind its data lacks it. Its id never starts again. The list of a quorum is
    /// of another history here, and so is that of another side of a split. Then its own counts.
    boolean wasRemoved(ClusterState seen) {
        return (ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                        || SplitBrain.detect(seen).isPresent())
                ? database()
                        .map(DatabaseEnd::members)
                        .filter(own -> !own.isEmpty()
                                && own.stream().noneMatch(entry -> entry.id().equals(log.member())))
                        .isPresent()
                : new StartSafety(seen, StartRequest.toRejoin(place.address(), seen))
                        .defect()
                        .equals(Optional.of(StartSafety.Defect.REMOVED));
    }

    /// etcd starts neither from a damaged log, nor as a member that was removed.
    boolean canStartAlone(ClusterState seen) {
        return backup.isPresent()
                ? !backup.get().lacksLogOf(log)
                : !wasRemoved(seen)
                        && !hasTooShortLog(seen)
                        && place.host()
                                .data()
                                .filter(HostView.DataDirectory::damaged)
                                .isEmpty();
    }

    /// After a lone start, etcd skips as many writes as its database was ahead of its log. The bot makes up for a few,
    /// but some releases then never start again.
    private boolean hasTooShortLog(ClusterState seen) {
        var isRuined = StartingVersion.on(address(), seen)
                .release()
                .filter(VersionEffect.LONE_START_RUINS_LOG::in)
                .isPresent();
        return walEnd().flatMap(end -> database().map(stored -> stored.index() - end.index()))
                .filter(missing -> missing > (isRuined ? 0 : MAX_SKIPPED_WRITES))
                .isPresent();
    }

    /// Whether its data is from before `auth enable`. A member with the newest data shows the present state instead.
    boolean wouldTurnLoginOff(ClusterState seen) {
        return seen.lineage().clients().mustLogIn()
                && database().filter(DatabaseEnd::lacksLogin).isPresent()
                && (backup.isPresent()
                        || dataExtent()
                                .filter(own -> own.atMost() < seen.lineage().reached())
                                .isPresent());
    }

    /// A clause that says which data the host has, and whether its etcd is running.
    String describe() {
        if (isUnread()) {
            return address() + " has a volume that I have not read";
        }
        if (dataExtent().isEmpty()) {
            return address()
                    + (supervisor().running()
                            ? " has data that I cannot read while etcd is running there"
                            : " has data that I could not read");
        }
        return describeHostData()
                + walEnd().map(end -> end.torn() ? ", and its last WAL entry is incomplete" : "")
                        .orElse(supervisor().running() ? ", and etcd is running there" : "");
    }

    /// How far its data goes, for a sentence that compares two.
    String describeHostData() {
        return place.address() + " has " + describeDataExtent();
    }

    String describeDataExtent() {
        return copy.map(Copy::words).orElse("an unknown amount of data");
    }

    /// Whether etcd crash-loops or has failed, and its log also cannot be read to its end. Either alone says nothing
    /// about the data: a wrong flag also fails the unit, as does a start that finds no quorum within 90 s.
    boolean isCrashing() {
        return walEnd().isEmpty()
                && place.host()
                        .unit()
                        .filter(unit -> unit.crashLoops() || unit.activeState().equals("failed"))
                        .isPresent();
    }

    /// Whether the member has never had a write, like one that lost its disk and bootstrapped its cluster again.
    boolean isEmpty() {
        return copy.filter(Copy::isEmpty).isPresent();
    }

    /// Whether this survivor is known to have data that the other lacks.
    boolean isAheadOf(SurvivingMember other) {
        return compareCopies(Copy::isAheadOf, other);
    }

    /// Whether it has writes of another history. A member that joined after the other's last write would be ahead.
    boolean hasLaterHistory(SurvivingMember other) {
        var born = dataTimes().flatMap(DataTimes::born);
        var theirs = other.dataTimes();
        if (copy.isEmpty() || isEmpty() || other.isEmpty() || isAheadOf(other) || born.isEmpty() || theirs.isEmpty()) {
            return false;
        }
        var isYounger = theirs.get().born().filter(born.get()::isAfter).isPresent();
        var lastWrite = theirs.get().written();
        return born.get().isAfter(lastWrite) || (born.get().equals(lastWrite) && isYounger && other.isAheadOf(this));
    }

    private Optional<DataTimes> dataTimes() {
        return place.host()
                .data()
                .flatMap(HostView.DataDirectory::times)
                .filter(times -> !times.isOfACopy() && backup.isEmpty());
    }

    /// Whether its first keys are not those of the cluster, as after a start with an empty directory.
    boolean beginsUnlike(SurvivingMember other, ClusterState seen) {
        return database()
                .filter(own -> own.contradicts(
                        seen.lineage().oldestKeys(), other.database().stream().toList()))
                .isPresent();
    }

    boolean isAcrossBreakFrom(SurvivingMember other) {
        return compareCopies(Copy::isAcrossBreakFrom, other);
    }

    boolean lacksCommittedOf(SurvivingMember other) {
        return compareCopies(Copy::lacksCommittedOf, other);
    }

    boolean isOverruledBy(SurvivingMember other) {
        return other.compareCopies(Copy::overrules, this);
    }

    private boolean compareCopies(BiPredicate<Copy, Copy> comparison, SurvivingMember other) {
        return copy.isPresent() && other.copy.isPresent() && comparison.test(copy.get(), other.copy.get());
    }
}
