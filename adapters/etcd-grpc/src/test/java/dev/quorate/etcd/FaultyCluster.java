package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A real cluster with a fault. It is observed and called as the product does it: at its leader.
final class FaultyCluster implements AutoCloseable {
    /// For a look that is polled. etcd can hold a request for seconds that it got during an election.
    private static final Duration ONE_POLL = Duration.ofSeconds(3);

    /// etcd counts a member as connected after five seconds.
    private static final Duration SETTLED = Duration.ofSeconds(6);

    /// A member that lacks this many entries is more than a tenth behind.
    private static final int ENTRIES = 200;

    private final WallClock clock = new WallClock();
    private final int size;
    private final RealCluster cluster;
    private final GrpcEtcd etcd;
    private final List<Url> endpoints;
    private Instant formed = Instant.MAX;

    FaultyCluster(Path binary, int size) {
        this.size = size;
        cluster = RealCluster.start(binary, size);
        endpoints = new ArrayList<>(cluster.endpoints());
        etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
    }

    void form() {
        seen(size + "/" + size);
        formed = clock.now();
    }

    /// Kills this many followers.
    void kill(int followers) {
        var leader = endpoints.indexOf(endpoint(seen(size + "/" + size).leader()));
        IntStream.range(0, size)
                .filter(index -> index != leader)
                .limit(followers)
                .forEach(cluster::killMember);
    }

    /// Waits until all members have been connected long enough to be counted.
    void settle() {
        pause(Duration.between(clock.now(), formed.plus(SETTLED)));
    }

    /// A learner joins and answers.
    void join() {
        var peerUrl = new Url("http", "127.0.0.1", FreePorts.claim());
        var now = seen(size + "/" + size);
        if (!(ask(new Change.AddLearner(peerUrl), now, true) instanceof CallOutcome.Done)) {
            throw new AssertionError("etcd took no learner");
        }
        endpoints.add(cluster.join(peerUrl));
        clear("the learner answers", health -> health.learners().stream().allMatch(health::healthy));
    }

    /// The learner dies, and the others go on writing.
    void leaveLearnerBehind() {
        cluster.killJoined();
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("on")).build();
        RawGrpc.to(
                endpoints.getFirst(),
                channel -> IntStream.range(0, ENTRIES)
                        .forEach(_ -> KVGrpc.newBlockingStub(channel).put(put)));
    }

    /// Waits until the cluster matches `voters/healthy`, and returns its health.
    ClusterHealth.Clear seen(String votersAndHealthy) {
        return clear(
                "it looks like " + votersAndHealthy,
                health -> (health.voters().size() + "/" + health.healthyVoters().size()).equals(votersAndHealthy));
    }

    /// Retries only if success is expected, because a temporary refusal is then not a verdict.
    CallOutcome ask(Change change, ClusterHealth.Clear now, boolean expected) {
        var call = call(change, now);
        var via = endpoint(now.leader());
        return expected
                ? eventually(
                        "etcd does it: " + change,
                        () -> Optional.of(etcd.call(call, via, Await.DEADLINE))
                                .filter(outcome -> !(outcome instanceof CallOutcome.NotNow)))
                : etcd.call(call, via, Await.DEADLINE);
    }

    void takeBack(Change change) {
        var url = switch (change) {
            case Change.AddLearner(var added) -> added;
            case Change.AddVoter(var added) -> added;
            case Change.None _, Change.Stop _, Change.Start _, Change.StandAlone _ ->
                throw new IllegalArgumentException(change.toString());
            case Change.RemoveMember _, Change.Promote _, Change.MoveLeader _ ->
                throw new IllegalArgumentException(change.toString());
        };
        var now = clear("it is in the list", health -> health.withPeerUrl(url).isPresent());
        var taken = ask(new Change.RemoveMember(id(url, now)), now, true);
        if (!(taken instanceof CallOutcome.Done)) {
            throw new AssertionError("what was added could not be taken away again: " + taken);
        }
        clear("it is out of the list", health -> health.withPeerUrl(url).isEmpty());
    }

    @Override
    public void close() {
        etcd.close();
        cluster.close();
    }

    private static EtcdCall call(Change change, ClusterHealth.Clear now) {
        return switch (change) {
            case Change.AddLearner(var url) -> new EtcdCall.Add(url, true);
            case Change.AddVoter(var url) -> new EtcdCall.Add(url, false);
            case Change.RemoveMember(var id) -> new EtcdCall.Remove(id);
            case Change.Promote(var url) -> new EtcdCall.Promote(id(url, now));
            case Change.MoveLeader(_, var to) -> new EtcdCall.MoveLeader(to);
            case Change.None _, Change.Stop _, Change.Start _, Change.StandAlone _ ->
                throw new IllegalArgumentException(change.toString());
        };
    }

    private static MemberId id(Url url, ClusterHealth.Clear now) {
        return now.withPeerUrl(url).map(Member::id).orElseThrow();
    }

    private Url endpoint(MemberId member) {
        return eventually(member + " answers", () -> look().answeringAs(member)).endpoint();
    }

    private ClusterHealth.Clear clear(String what, Predicate<ClusterHealth.Clear> sought) {
        return eventually(
                what,
                () -> ClusterHealth.of(look()) instanceof ClusterHealth.Clear health && sought.test(health)
                        ? Optional.of(health)
                        : Optional.empty());
    }

    private ClusterState look() {
        return ClusterState.of(
                new ClusterName("sample"),
                clock.now(),
                endpoints.stream()
                        .map(endpoint -> etcd.observe(endpoint, ONE_POLL))
                        .toList(),
                List.of(),
                List.of());
    }

    private <T> T eventually(String what, Callable<Optional<T>> look) {
        try {
            return Await.value(what, look);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; " + ClusterHealth.of(look()), e);
        }
    }

    private void pause(Duration time) {
        try {
            clock.pause(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
