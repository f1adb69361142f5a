package dev.quorate.etcd;

import static dev.quorate.etcd.Users.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// etcd's own users and passwords.
@Tag("slow")
@Tag("programs")
final class LoginTest {
    private static final Duration SHORT = Duration.ofMillis(200);

    private final WallClock clock = new WallClock();
    private final List<GrpcEtcd> opened = new ArrayList<>();
    private RealCluster cluster;
    private Url endpoint;

    @BeforeEach
    void start() {
        cluster = RealCluster.start("http", 1, List.of("--bcrypt-cost=4"));
        endpoint = cluster.endpoints().getFirst();
        untilCurrent(as(Optional.empty()));
    }

    @AfterEach
    void end() {
        opened.forEach(GrpcEtcd::close);
        cluster.close();
    }

    @Test
    void without_a_login_we_are_blind() {
        requireLogin();
        assertThat(silent(as(Optional.empty())).kind()).isEqualTo(Silence.DENIED);
        assertThat(silent(as(Optional.empty())).why())
                .isEqualTo("permission denied: etcd asks for a user and none is configured");
    }

    @Test
    void with_a_wrong_password_we_are_blind() {
        requireLogin();
        var wrong = as(Optional.of(new EtcdAccess.Login("root", () -> "guess")));
        assertThat(silent(wrong).kind()).isEqualTo(Silence.DENIED);
        assertThat(silent(wrong).why()).isEqualTo("permission denied: wrong user or password");
        assertThat(wrong.readVitals(endpoint, Set.of(Vitals.Part.DENIAL), Await.DEADLINE)
                        .denial())
                .contains(Vitals.Denial.WRONG_PASSWORD);
        assertThat(wrong.call(new EtcdCall.Add(peerUrl(), true), endpoint, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Refused.class);
    }

    @Test
    void a_user_without_the_role_root_is_told_so() {
        requireLogin();
        var guest = as(Optional.of(Users.GUEST));
        assertThat(silent(guest).why()).isEqualTo("permission denied: the configured user needs the role root");
    }

    @Test
    void a_member_that_does_not_answer_confirms_no_rights() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var url = new Url("http", "127.0.0.1", silent.getLocalPort());
            assertThat(as(Optional.empty()).probeAdminRights(url, SHORT)).isInstanceOf(Probe.Result.Untried.class);
        }
    }

    @Test
    void only_root_may_change_the_members_and_asking_writes_nothing() {
        assertThat(as(Optional.empty()).probeAdminRights(endpoint, Await.DEADLINE))
                .isEqualTo(new Probe.Result.Met());
        requireLogin();
        assertThat(as(Optional.of(Users.GUEST)).probeAdminRights(endpoint, Await.DEADLINE))
                .isEqualTo(new Probe.Result.Unmet("permission denied: the configured user needs the role root"));
        assertThat(as(Optional.empty()).probeAdminRights(endpoint, Await.DEADLINE))
                .isEqualTo(new Probe.Result.Unmet("permission denied: etcd asks for a user and none is configured"));

        var root = as(Optional.of(ROOT));
        var first = index(root);
        var perLook = index(root) - first;
        assertThat(root.probeAdminRights(endpoint, Await.DEADLINE)).isEqualTo(new Probe.Result.Met());
        assertThat(index(root)).isEqualTo(first + 2 * perLook);
    }

    @Test
    void root_looks_and_changes_and_saves() {
        requireLogin();
        var etcd = as(Optional.of(ROOT));
        assertThat(isCurrent(etcd)).isTrue();
        assertThat(etcd.call(new EtcdCall.Add(peerUrl(), true), endpoint, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(etcd.call(new EtcdCall.Save("as-root.db"), endpoint, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void a_member_that_forgot_our_token_in_a_restart_gets_a_new_one() {
        requireLogin();
        var etcd = as(Optional.of(ROOT));
        assertThat(isCurrent(etcd)).isTrue();
        cluster.killMember(0);
        cluster.startMember(0);
        untilCurrent(etcd);
    }

    @Test
    void a_login_that_etcd_does_not_ask_for_yet_does_no_harm() {
        var etcd = as(Optional.of(ROOT));
        assertThat(isCurrent(etcd)).isTrue();
        assertThat(etcd.call(new EtcdCall.Add(peerUrl(), true), endpoint, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void a_snapshot_is_judged_against_the_present_credentials() {
        var password = new AtomicReference<>(ROOT.password().get());
        var root = as(Optional.of(new EtcdAccess.Login("root", password::get)));
        save(root, "open.db");
        assertThat(loginOf(root)).isEqualTo(new SnapshotLogin.NotNeeded(false));
        requireLogin();
        save(root, "closed.db");

        assertThat(root.listSnapshots())
                .map(Snapshot::login)
                .containsExactly(new SnapshotLogin.Works(), new SnapshotLogin.NotNeeded(true));
        for (var other : List.of("rotated", "", "longer than bcrypt reads ".repeat(4))) {
            password.set(other);
            assertThat(loginOf(root)).isEqualTo(new SnapshotLogin.Fails(SnapshotLogin.Cause.OTHER_PASSWORD, "root"));
        }
        assertThat(loginOf(as(Optional.of(Users.GUEST))))
                .isEqualTo(new SnapshotLogin.Fails(SnapshotLogin.Cause.NOT_ROOT, "guest"));
        assertThat(loginOf(as(Optional.of(new EtcdAccess.Login("new", password::get)))))
                .isEqualTo(new SnapshotLogin.Fails(SnapshotLogin.Cause.NO_SUCH_USER, "new"));
        assertThat(loginOf(as(Optional.empty())))
                .isEqualTo(new SnapshotLogin.Fails(SnapshotLogin.Cause.NO_CREDENTIALS, ""));
    }

    @Test
    void the_bot_sees_authentication_come_and_go() {
        var root = as(Optional.of(ROOT));
        save(root, "open.db");
        assertThat(root.readLoginRequired(endpoint, Await.DEADLINE)).contains(false);
        requireLogin();
        assertThat(root.readLoginRequired(endpoint, Await.DEADLINE)).contains(true);
        assertThat(isCurrent(root)).isTrue();
        assertThat(loginOf(root)).isEqualTo(new SnapshotLogin.NotNeeded(true));

        Users.lift(endpoint);

        assertThat(root.readLoginRequired(endpoint, Await.DEADLINE)).contains(false);
        assertThat(loginOf(root)).isEqualTo(new SnapshotLogin.NotNeeded(false));
    }

    @Test
    void the_copy_of_a_snapshot_without_any_user_admits_only_the_bot() throws IOException {
        var bot = as(Optional.of(new EtcdAccess.Login("quorate", () -> "a new password")));
        save(bot, "open.db");
        var open = bot.listSnapshots().getFirst();
        assertThat(bot.prepareRestore(open, Clients.UNKNOWN)).isEqualTo(open);

        startFrom(bot.prepareRestore(open, Clients.UNKNOWN.withLogin(true)));

        untilCurrent(bot);
        assertThat(bot.probeAdminRights(endpoint, Await.DEADLINE)).isEqualTo(new Probe.Result.Met());
        assertThat(silent(as(Optional.empty())).kind()).isEqualTo(Silence.DENIED);
        assertThat(bot.listSnapshots()).hasSize(1).allMatch(bot::isIntact);
    }

    @Test
    void a_damaged_snapshot_gets_no_copy_with_a_new_checksum() throws IOException {
        var root = as(Optional.of(ROOT));
        save(root, "open.db");
        var open = root.listSnapshots().getFirst();
        var bytes = Files.readAllBytes(Path.of(open.path()));
        bytes[bytes.length - 1]++;
        Files.write(Path.of(open.path()), bytes);

        assertThatIOException()
                .isThrownBy(() -> root.prepareRestore(open, Clients.UNKNOWN.withLogin(true)))
                .withMessageContaining("checksum");
    }

    @Test
    void the_copy_of_a_snapshot_lacks_only_the_election_keys_of_an_earlier_patroni_leader() throws IOException {
        RawGrpc.to(endpoint, channel -> {
            for (var key : List.of("moved/leader", "moved/sync", "moved/config", "same/leader", "same/sync")) {
                var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/service/" + key));
                KVGrpc.newBlockingStub(channel)
                        .put(put.setValue(ByteString.copyFromUtf8("node1")).build());
            }
        });
        var etcd = as(Optional.empty());
        save(etcd, "patroni.db");
        var scopes = List.of(
                new Clients.PatroniScope("moved", Clients.PatroniMode.DEMOTES, 10, 30, "node2"),
                new Clients.PatroniScope("same", Clients.PatroniMode.DEMOTES, 10, 30, "node1"));

        startFrom(etcd.prepareRestore(etcd.listSnapshots().getFirst(), new Clients(false, scopes, false, false)));

        untilCurrent(etcd);
        var all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/"))
                .setRangeEnd(ByteString.copyFromUtf8("0"));
        RawGrpc.to(
                endpoint,
                channel -> assertThat(KVGrpc.newBlockingStub(channel)
                                .range(all.build())
                                .getKvsList())
                        .map(found -> found.getKey().toStringUtf8())
                        .containsExactly("/service/moved/config", "/service/same/leader", "/service/same/sync"));
    }

    /// The member's log has no change after the snapshot, so it can stay.
    private void startFrom(Snapshot snapshot) throws IOException {
        assertThat(as(Optional.empty()).isIntact(snapshot)).isTrue();
        cluster.killMember(0);
        var bytes = Files.readAllBytes(Path.of(snapshot.path()));
        Files.write(cluster.data(0).resolve("member/snap/db"), Arrays.copyOf(bytes, bytes.length - 32));
        cluster.startMember(0);
    }

    @Test
    void a_snapshot_cannot_make_the_bot_hash_for_days() throws IOException {
        requireLogin();
        save(as(Optional.of(ROOT)), "costly.db");
        var file = cluster.directory().resolve("snapshots/costly.db");
        Files.writeString(
                file,
                Files.readString(file, StandardCharsets.ISO_8859_1).replace("$2a$04$", "$2a$31$"),
                StandardCharsets.ISO_8859_1);

        assertThat(loginOf(as(Optional.of(ROOT)))).isEqualTo(new SnapshotLogin.Unchecked());
    }

    private void save(GrpcEtcd etcd, String name) {
        assertThat(etcd.call(new EtcdCall.Save(name), endpoint, Await.DEADLINE)).isInstanceOf(CallOutcome.Done.class);
    }

    private static SnapshotLogin loginOf(GrpcEtcd etcd) {
        return etcd.listSnapshots().getFirst().login();
    }

    private void requireLogin() {
        Users.require(endpoint);
    }

    private GrpcEtcd as(Optional<EtcdAccess.Login> login) {
        var etcd = new GrpcEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        login,
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
        opened.add(etcd);
        return etcd;
    }

    private EndpointView.Silent silent(GrpcEtcd etcd) {
        return (EndpointView.Silent) etcd.observe(endpoint, Await.DEADLINE);
    }

    private long index(GrpcEtcd etcd) {
        return ((EndpointView.Answered) etcd.observe(endpoint, Await.DEADLINE))
                .status()
                .raftIndex();
    }

    private boolean isCurrent(GrpcEtcd etcd) {
        return etcd.observe(endpoint, Await.DEADLINE) instanceof EndpointView.Answered answered
                && answered.reading() instanceof EndpointView.Current;
    }

    private void untilCurrent(GrpcEtcd etcd) {
        Await.until("it reads", () -> isCurrent(etcd));
    }

    private static Url peerUrl() {
        return new Url("http", "127.0.0.1", FreePorts.claim());
    }
}
