package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.hosts.StartTrial.Lack;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds a quota of the next start that the member's database already fills. etcd starts with it, and at the next
/// write raises the alarm NOSPACE, which stops writes on all members.
record StartQuotaCheck(ObservedHost host) {

    /// The database that the member will have.
    private record Database(long bytes, List<Alarm> alarms) {
        boolean hasNoSpaceAlarm() {
            return alarms.stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
        }
    }

    /// Returns nothing where the alarm is raised already: the start then changes nothing, and may be part of the cure.
    Optional<Lack> check(StartRequest start) {
        var quota = quotaAtStart(start);
        return databaseAtStart(start)
                .filter(database ->
                        fillsQuota(database.bytes(), quota.bytes(), start) && quota.bytes() < start.fullAt())
                .filter(database -> start.fullAt() != Long.MAX_VALUE || !database.hasNoSpaceAlarm())
                .map(database -> new Lack(
                        StartTrial.Kind.SETTING,
                        describeExcess(database.bytes(), quota),
                        adviseRaiseOnAllMembers(database.bytes(), start)));
    }

    /// A member that already runs with a full database raises the alarm as soon as any start brings the quorum back.
    static Optional<String> warnOfFullMember(StartRequest start, ClusterState seen) {
        var rejoins = start.kind() == StartRequest.Kind.REJOIN || start.kind() == StartRequest.Kind.RECOVER;
        if (!rejoins || !(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return Optional.empty();
        }
        return ObservedHost.all(seen)
                .filter(other -> !other.address().equals(start.host())
                        && !start.givenUp().contains(other.address())
                        && !start.pending().stopped().contains(other.address()))
                .filter(other -> other.unit().filter(UnitFacts::running).isPresent())
                .map(StartQuotaCheck::new)
                .flatMap(other -> other
                        .findFilledQuota(start)
                        .map(quota -> "The database on " + other.host().address()
                                + " has reached its quota of " + Amounts.bytes(quota)
                                + ". When the quorum is back, the next write can raise the alarm NOSPACE. The"
                                + " cluster then serves reads, but refuses writes. Ask `diagnose` after this"
                                + " plan to see how to fix that.")
                        .stream())
                .findFirst();
    }

    /// Returns the quota that the member runs with, if its database fills it and no alarm is known yet.
    private Optional<Long> findFilledQuota(StartRequest start) {
        long quota = ObservedMember.at(host.address(), host.seen())
                .flatMap(member -> member.vitals().quota())
                .orElseGet(() -> quotaAtStart(start).bytes());
        return databaseOn(host.address(), start)
                .filter(database -> MemberQuota.isNearlyFull(database.bytes(), quota) && !database.hasNoSpaceAlarm())
                .map(_ -> quota);
    }

    private MemberQuota quotaAtStart(StartRequest start) {
        return MemberQuota.forHost(host.address(), host.seen(), start.pending().stopped());
    }

    /// A member that comes back with the quota of the others needs no room for a request: they are as close to it, and
    /// `free space` may need its vote.
    private boolean fillsQuota(long bytes, long quota, StartRequest start) {
        return bytes >= quota
                || (MemberQuota.isNearlyFull(bytes, quota)
                        && (start.kind() == StartRequest.Kind.NEW_MEMBER
                                || MemberQuota.smallestOfOthers(host.address(), host.seen(), Set.of())
                                        .filter(others -> quota < others)
                                        .isPresent()));
    }

    private String describeExcess(long bytes, MemberQuota quota) {
        if (quota.source() == MemberQuota.Source.SETTINGS
                && Amounts.bytes(bytes).equals(Amounts.bytes(quota.bytes()))) {
            return "the database has filled its quota of " + Amounts.bytes(bytes);
        }
        var unread = "I cannot read the quota in its settings. ";
        var source = switch (quota.source()) {
            case SETTINGS -> "the quota in its settings is only ";
            case OWN_METRIC -> unread + "It runs with only ";
            case OTHER_MEMBERS -> unread + "Another member has only ";
            case DEFAULT -> unread + "etcd's default is only ";
        };
        return "the database is " + Amounts.bytes(bytes) + ", but " + source + Amounts.bytes(quota.bytes());
    }

    /// All members hold the same database. Naming them at once saves a refusal for each.
    private String adviseRaiseOnAllMembers(long bytes, StartRequest start) {
        var voters = TrustedMemberList.voterHosts(host.seen());
        var others = ObservedHost.all(host.seen())
                .filter(other ->
                        voters.contains(other.address()) && !other.address().equals(host.address()))
                .filter(other -> other.unit().filter(unit -> !unit.masked()).isPresent())
                .map(StartQuotaCheck::new)
                .filter(other -> other.quotaAtStart(start).source() == MemberQuota.Source.SETTINGS
                        && other.quotaAtStart(start).bytes() <= bytes);
        var hostsByAdvice = Stream.concat(Stream.of(this), others)
                .collect(Collectors.groupingBy(
                        check -> check.adviseRaise(2 * bytes),
                        LinkedHashMap::new,
                        Collectors.mapping(check -> check.host().address(), Collectors.toCollection(TreeSet::new))));
        return hostsByAdvice.entrySet().stream()
                .map(entry -> "On " + Amounts.list(entry.getValue()) + ", " + entry.getKey())
                .collect(Collectors.joining(" "));
    }

    private String adviseRaise(long wanted) {
        var edit = host.settings().setOutsideScript(AdvisedSetting.QUOTA_BACKEND_BYTES, wanted);
        return "raise quota-backend-bytes: " + edit.toClause() + ".";
    }

    private Optional<Database> databaseAtStart(StartRequest start) {
        var seen = host.seen();
        if (start.pending().snapshot().isPresent()) {
            return seen.snapshots().stream()
                    .filter(snapshot ->
                            snapshot.isSourceOf(start.pending().snapshot().get()))
                    .map(snapshot -> new Database(snapshot.bytes(), snapshot.alarms()))
                    .findFirst();
        }
        if (start.kind() != StartRequest.Kind.NEW_MEMBER) {
            return databaseOn(host.address(), start);
        }
        // A new member ends up with the database of whichever member leads. Its plan takes care of a `RaftLogReplay`.
        var needsAnswer = host.quorum().isPresent() && start.givenUp().isEmpty();
        return seen.addresses().stream()
                .filter(other ->
                        !other.equals(host.address()) && !start.givenUp().contains(other))
                .filter(other -> !needsAnswer || findAnsweringEndpoint(other).isPresent())
                .flatMap(source -> databaseOn(source, start).stream())
                .max(Comparator.comparingLong(Database::bytes));
    }

    private Optional<Database> databaseOn(Address source, StartRequest start) {
        return findAnsweringEndpoint(source)
                .map(view -> view.status().dbBytes())
                .or(() -> storedDatabase(source).map(DatabaseEnd::bytes))
                .map(bytes -> new Database(bytes, findAlarms(start)));
    }

    /// Without a quorum, the furthest copy tells the alarms, since a member that was down has missed their end. Where
    /// that copy is in use and was not read, the member's own alarms count if it is as full.
    private List<Alarm> findAlarms(StartRequest start) {
        var seen = host.seen();
        var furthest = Copy.furthestFirst(seen.addresses(), other -> Copy.on(other, seen))
                .getFirst();
        var isAsFull = findAnsweringEndpoint(furthest)
                .filter(view -> view.status().dbBytes() >= quotaAtStart(start).bytes())
                .isPresent();
        return host.quorum()
                .map(ClusterHealth.Clear::alarms)
                .or(() -> storedDatabase(furthest)
                        .or(() -> storedDatabase(host.address()).filter(_ -> isAsFull))
                        .map(DatabaseEnd::alarms))
                .orElse(List.of());
    }

    private Optional<DatabaseEnd> storedDatabase(Address source) {
        return host.seen().data(source).flatMap(DataDirectory::database);
    }

    private Optional<EndpointView.Answered> findAnsweringEndpoint(Address source) {
        return host.seen().answered().stream()
                .filter(view -> view.endpoint().address().equals(source)
                        && view.status().version().has(Capability.QUOTA))
                .findFirst();
    }
}
