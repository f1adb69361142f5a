package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The members' API, each at its own endpoint. Guarded by its cluster.
final class SimulatedEtcdApi {
    private static final long CRC_MASK = 0xffff_ffffL;
    private static final Duration RESPONSE_TIME = Duration.ofMillis(1);

    private static final int CHECKSUM_BYTES = 32;

    private final SimulationState world;

    private final SimulatedDatabaseFiles databases;
    private final Clock clock;
    private final SimulatedSnapshots snapshots;

    SimulatedEtcdApi(SimulationState world, SimulatedDatabaseFiles databases, Clock clock) {
        this.databases = databases;
        this.world = world;
        this.clock = clock;
        this.snapshots = new SimulatedSnapshots(clock);
    }

    EndpointView observe(Url endpoint, Duration deadline) {
        var member = world.memberAt(endpoint);
        var isCutOff =
                world.findHost(endpoint.address()).filter(host -> host.isCutOff).isPresent();
        if (member.isEmpty() && !isCutOff) {
            return EndpointView.Silent.of(
                    endpoint, evidence(endpoint, RESPONSE_TIME), EndpointView.Silence.REFUSED, "connection refused");
        }
        if (member.filter(SimulatedMember::answersClients).isEmpty() || databases.isBlocked(endpoint.address())) {
            return EndpointView.Silent.of(
                    endpoint, evidence(endpoint, deadline), EndpointView.Silence.TIMEOUT, describeTimeout(deadline));
        }
        return new EndpointView.Answered(
                endpoint, evidence(endpoint, RESPONSE_TIME), status(member.get()), readLinearizable(member.get()));
    }

    DataHash hash(Url endpoint, long revision, Duration deadline) {
        if (!world.version.has(Capability.HASH_KV)) {
            return new DataHash.Unable("its etcd cannot hash its keys");
        }
        return world.memberAt(endpoint)
                        .filter(member -> member.host.hasV2Clients())
                        .isPresent()
                ? new DataHash.Hashed(1, 0, 0)
                : hashChanges(endpoint, revision, deadline);
    }

    DataHash hashV2(Url endpoint, long upToIndex, Duration deadline) {
        long index =
                world.memberAt(endpoint).map(member -> member.data.revision).orElse(0L);
        var read = hashChanges(endpoint, Math.min(index, upToIndex), deadline);
        return read instanceof DataHash.Hashed(_, _, var hash)
                ? new DataHash.Hashed(index, 0, hash << 1)
                : read;
    }

    private DataHash hashChanges(Url endpoint, long revision, Duration deadline) {
        var member = world.memberAt(endpoint);
        if (member.isEmpty()) {
            return new DataHash.Failed("connection refused");
        }
        if (!member.get().answersClients()) {
            return new DataHash.Failed(describeTimeout(deadline));
        }
        var data = member.get().data;
        if (revision > data.revision) {
            return new DataHash.Behind();
        }
        var corrupt =
                world.findHost(endpoint.address()).filter(host -> host.corrupt).isPresent();
        var hash = revision ^ ((long) data.newestChange.atRevision(revision).graftedOn << 16);
        return new DataHash.Hashed(
                revision, 0, corrupt ? (hash ^ endpoint.host().hashCode()) & CRC_MASK : hash);
    }

    <T> Optional<T> readKeys(Url endpoint, Function<KeySpace, T> reading) {
        return world.memberAt(endpoint)
                .filter(member -> member.leader.isPresent() && !databases.isBlocked(endpoint.address()))
                .map(member ->
                        reading.apply(member.host.hasV2Clients() ? KeySpace.NONE : new SimulatedKeySpace(member.data)));
    }

    Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return Optional.ofNullable(world.snapshotContents.get(snapshot.path()))
                .flatMap(data -> data.readDatabase().newest());
    }

    /// A release that does not save promotions still lists a promoted member as a learner.
    StoredMembers members(Url endpoint, Duration deadline) {
        var member = world.memberAt(endpoint);
        if (member.isEmpty() || !member.get().answersClients()) {
            return new StoredMembers.Unread(describeTimeout(deadline));
        }
        var data = member.get().data;
        return new StoredMembers.Listed(data.members.stream()
                .map(one -> new StoredMembers.One(
                        one.id(),
                        one.learner()
                                || (VersionEffect.PROMOTION_NOT_SAVED.in(world.version)
                                        && data.promotedIds.contains(one.id())),
                        one.peerUrls().getFirst().toString()))
                .toList());
    }

    /// A call that no process accepted was not made. A call to a frozen process has an unknown outcome, except for a
    /// snapshot, which is known not to have been kept.
    CallOutcome call(EtcdCall call, Url via, Duration deadline, Function<Supplier<CallOutcome>, CallOutcome> delivery) {
        var member = world.memberAt(via);
        if (member.isEmpty()) {
            return new CallOutcome.NotNow(via + ": connection refused; nothing was sent.");
        }
        if (!member.get().answersClients() || databases.isBlocked(via.address())) {
            return call instanceof EtcdCall.Save
                    ? new CallOutcome.NotNow(via + ": " + describeTimeout(deadline) + ". No snapshot was kept.")
                    : new CallOutcome.Unknown(describeTimeout(deadline));
        }
        return call instanceof EtcdCall.TryWrite
                ? executeCall(call, member.get(), deadline)
                : delivery.apply(() -> executeCall(call, member.get(), deadline));
    }

    private CallOutcome executeCall(EtcdCall call, SimulatedMember via, Duration deadline) {
        if (world.version.generation() == Generation.V2 && SimulatedClusterCalls.isUnsupportedInV2(call)) {
            return new CallOutcome.Refused("etcd " + world.version + " has no such call; nothing was sent.");
        }
        var calls = new SimulatedClusterCalls(world, via, deadline);
        return switch (call) {
            case EtcdCall.Save(var file) ->
                keep(
                        file,
                        via.host.enablesV2 ? via.data.withoutKeys() : via.data,
                        databases.fileBytes(via.host.address));
            case EtcdCall.MoveLeader(var to) -> calls.moveLeader(to);
            case EtcdCall.Remove(var member) -> calls.removeMember(member);
            case EtcdCall.Add(var url, var learner) -> calls.addMember(url, learner);
            case EtcdCall.Update(var member, var url) -> calls.updatePeerUrl(member, url);
            case EtcdCall.DisarmAlarms _ -> calls.disarmAll();
            case EtcdCall.DisarmCorrupt _ -> calls.disarmCorrupt();
            case EtcdCall.Promote(var member) -> calls.promote(member);
            case EtcdCall.DisarmNoSpace _ -> calls.disarmNoSpace();
            case EtcdCall.Compact(var revision) -> databases.compact(via, revision);
            case EtcdCall.Defragment _ -> databases.defragment(via, deadline);
            case EtcdCall.TryWrite _ -> {
                databases.raiseNoSpaceIfFull();
                yield calls.tryWrite();
            }
        };
    }

    /// Puts a snapshot of this data into the bot's folder.
    CallOutcome keep(String file, SimulatedMemberData data, long databaseBytes) {
        var outcome = snapshots.save(file, data.revision, databaseBytes + CHECKSUM_BYTES, data.alarms);
        if (outcome instanceof CallOutcome.Done) {
            world.snapshotContents.put(snapshots().getFirst().path(), data.copy(clock.now()));
        }
        return outcome;
    }

    List<Snapshot> snapshots() {
        return snapshots.snapshots();
    }

    static String describeTimeout(Duration deadline) {
        return "no answer within " + Amounts.duration(deadline);
    }

    private Evidence evidence(Url endpoint, Duration took) {
        return new Evidence(clock.now(), endpoint.toString(), took);
    }

    private EndpointView.Status status(SimulatedMember member) {
        var data = member.data;
        return new EndpointView.Status(
                data.cluster,
                data.member,
                member.host.runningVersion,
                member.leader.map(leader -> leader.data.member).orElse(MemberId.NOBODY),
                data.term,
                data.index,
                data.index,
                databases.fileBytes(member.host.address),
                databases.usedBytes(),
                member.isLearner(),
                revisionOf(member),
                member.host.hasV2Clients()
                        ? data.readV2Store(!member.host.runningVersion.has(Capability.SNAPSHOTS))
                        : V2Store.OFF);
    }

    /// etcd 2 reports the index of its v2 store instead.
    private static long revisionOf(SimulatedMember member) {
        return member.host.enablesV2 ? 1 : member.data.revision;
    }

    private static EndpointView.Reading readLinearizable(SimulatedMember member) {
        var data = member.data;
        if (member.isLearner()) {
            return EndpointView.NotCurrent.of("it is a learner");
        }
        return member.leader.isPresent()
                ? new EndpointView.Current(revisionOf(member), data.members, data.alarms)
                : new EndpointView.NotCurrent("it cannot read from a quorum", data.members);
    }
}
