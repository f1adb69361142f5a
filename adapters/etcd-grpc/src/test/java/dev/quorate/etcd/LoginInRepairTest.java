package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.endpoints.EndpointView.NotCurrent;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.connection.TlsContextCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logins in the states that a repair goes through: with a learner, without a quorum, on a log that began anew.
@Tag("long")
@Tag("adapters")
final class LoginInRepairTest {
    /// For a look that is polled. It expires at a member without a quorum.
    private static final Duration ONE_POLL = Duration.ofSeconds(2);

    private final WallClock clock = new WallClock();
    private final List<GrpcEtcd> opened = new ArrayList<>();
    private final AtomicInteger logins = new AtomicInteger();
    private RealCluster cluster;
    private Url first;

    @TempDir
    private Path folder;

    @AfterEach
    void end() {
        opened.forEach(GrpcEtcd::close);
        cluster.close();
    }

    @Test
    void a_learner_is_seen_although_it_takes_no_login() {
        start(1);
        Users.require(first);
        joinsAndIsPromoted();
    }

    @Test
    void a_learner_is_seen_with_signed_tokens() throws IOException {
        var key = Files.writeString(folder.resolve("key"), "a key that all members share");
        start(1, "--auth-token=jwt,sign-method=HS256,ttl=5m,priv-key=" + key);
        Users.require(first);
        joinsAndIsPromoted();
    }

    @Test
    void a_learner_is_seen_when_a_login_is_configured_and_authentication_is_off() {
        start(1);
        joinsAndIsPromoted();
    }

    @Test
    void root_by_certificate_needs_no_login_at_all() {
        var made = new Certificates("authority", folder);
        List.of("member", "root", "guest", "stranger").forEach(name -> made.sign(name, "127.0.0.1"));
        cluster = RealCluster.start(
                "https",
                1,
                List.of(
                        "--bcrypt-cost=4",
                        "--client-cert-auth",
                        "--trusted-ca-file=" + made.ca(),
                        "--cert-file=" + made.certificate("member"),
                        "--key-file=" + made.key("member")));
        first = cluster.endpoints().getFirst();
        var etcd = bot(tls(made, "root"), Optional.empty());
        until(etcd, first, LoginInRepairTest::isCurrent);
        assertThat(etcd.readLoginRequired(first, Await.DEADLINE)).contains(false);
        Users.require(first, new TlsContextCache(tls(made, "root")));
        assertThat(etcd.readLoginRequired(first, Await.DEADLINE)).contains(true);

        assertThat(etcd.probeAdminRights(first, Await.DEADLINE)).isEqualTo(new Probe.Result.Met());
        assertThat(etcd.call(new EtcdCall.Save("by-name.db"), first, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(etcd.listSnapshots().getFirst().login()).isEqualTo(new SnapshotLogin.Works());
        for (var name : List.of("guest", "stranger")) {
            assertThat(bot(tls(made, name), Optional.empty())
                            .listSnapshots()
                            .getFirst()
                            .login())
                    .isInstanceOf(SnapshotLogin.Fails.class);
            assertThat(bot(tls(made, name), Optional.empty()).probeAdminRights(first, Await.DEADLINE))
                    .isEqualTo(new Probe.Result.Unmet("permission denied: the configured user needs the role root"));
        }
        joinsAndIsPromoted(etcd, etcd);
    }

    @Test
    void an_expired_token_is_replaced_within_the_look() throws IOException {
        var key = Files.writeString(folder.resolve("key"), "a key that all members share");
        start(1, "--auth-token=jwt,sign-method=HS256,ttl=2s,priv-key=" + key);
        Users.require(first);
        var etcd = bot();
        Await.until("a second login", () -> {
            assertThat(etcd.observe(first, Await.DEADLINE)).matches(LoginInRepairTest::isCurrent);
            return logins.get() > 1;
        });
    }

    @Test
    void a_member_without_quorum_answers_a_bot_that_has_no_token() {
        start(2);
        Users.require(first);
        var before = until(bot(), first, LoginInRepairTest::isCurrent).status();
        cluster.killMember(1);

        var seen = until(bot(), first, Answered.class::isInstance);

        assertThat(seen.reading()).isInstanceOf(NotCurrent.class);
        assertThat(seen.status().memberId()).isEqualTo(before.memberId());
        assertThat(seen.status().clusterId()).isEqualTo(before.clusterId());
    }

    @Test
    void what_a_member_tells_without_a_login_is_its_status() {
        start(1);
        Users.require(first);
        var real = until(bot(), first, LoginInRepairTest::isCurrent).status();
        RawGrpc.to(first, channel -> {
            var told = new AnonymousStatusReader(
                            new EtcdHttpClient(new TlsContextCache(Optional.empty()), Optional.empty()))
                    .readStatus(channel, first, GrpcDeadlines.after(Await.DEADLINE))
                    .orElseThrow();
            assertThat(told)
                    .usingRecursiveComparison()
                    .ignoringFields("leader", "raftIndex", "appliedIndex", "dbBytes", "dbInUseBytes")
                    .isEqualTo(real);
            assertThat(told.leader()).isEqualTo(MemberId.NOBODY);
            assertThat(told.raftIndex()).isBetween(real.raftIndex(), real.raftIndex() + 2);
            assertThat(told.dbBytes()).isGreaterThanOrEqualTo(real.dbBytes());
        });
    }

    @Test
    void a_token_from_a_longer_log_is_replaced() throws IOException {
        start(1);
        Users.require(first);
        var etcd = bot();
        lengthenTheLog(etcd);
        cluster.killMember(0);
        Files.move(cluster.data(0), folder.resolve("aside"));
        cluster.startMember(0);
        until(bot(Optional.empty()), first, LoginInRepairTest::isCurrent);
        Users.require(first);

        until(etcd, first, LoginInRepairTest::isCurrent);
    }

    @Test
    void a_login_gets_through_when_the_database_is_ahead_of_the_log() throws IOException {
        start(1);
        Users.require(first);
        var log = cluster.data(0).resolve("member/wal/0000000000000000-0000000000000000.wal");
        var shorter = Files.copy(log, folder.resolve("shorter"));
        // Each snapshot takes a login, and begins by writing the database out.
        for (var name : List.of("1.db", "2.db", "3.db")) {
            assertThat(bot().call(new EtcdCall.Save(name), first, Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Done.class);
        }
        cluster.killMember(0);
        Files.move(shorter, log, StandardCopyOption.REPLACE_EXISTING);
        cluster.startMember(0);
        logins.set(0);

        until(bot(), first, LoginInRepairTest::isCurrent);

        assertThat(logins).hasValueLessThan(3);
    }

    private void joinsAndIsPromoted() {
        joinsAndIsPromoted(bot(), bot());
    }

    private void joinsAndIsPromoted(GrpcEtcd adding, GrpcEtcd etcd) {
        var peerUrl = new Url("http", "127.0.0.1", FreePorts.claim());
        assertThat(adding.call(new EtcdCall.Add(peerUrl, true), first, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        var learner = cluster.join(peerUrl);
        until(etcd, first, LoginInRepairTest::isCurrent);
        var seen = until(
                etcd,
                learner,
                view -> view instanceof Answered one && one.status().learner());

        var made = logins.get();
        for (var looks = 0; looks < 5; looks++) {
            assertThat(etcd.observe(learner, Await.DEADLINE)).isInstanceOf(Answered.class);
            assertThat(etcd.observe(first, Await.DEADLINE)).matches(LoginInRepairTest::isCurrent);
        }
        assertThat(logins).as("logins after more looks").hasValue(made);

        assertThat(etcd.call(new EtcdCall.Promote(seen.status().memberId()), first, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        until(etcd, learner, LoginInRepairTest::isCurrent);
    }

    /// Leaves the bot with a token from the end of the log.
    private void lengthenTheLog(GrpcEtcd etcd) {
        for (var round = 0; round < 10; round++) {
            assertThat(etcd.call(new EtcdCall.TryWrite(), first, Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Done.class);
        }
        until(etcd, first, LoginInRepairTest::isCurrent);
    }

    private void start(int size, String... flags) {
        var all = new ArrayList<>(List.of("--bcrypt-cost=4", "--heartbeat-interval=50", "--election-timeout=500"));
        all.addAll(List.of(flags));
        cluster = RealCluster.start("http", size, all);
        first = cluster.endpoints().getFirst();
        until(bot(Optional.empty()), first, LoginInRepairTest::isCurrent);
    }

    /// A bot that has just started. It fetches the password for each login, which counts them.
    private GrpcEtcd bot() {
        return bot(Optional.of(new EtcdAccess.Login("root", () -> {
            logins.incrementAndGet();
            return Users.ROOT.password().get();
        })));
    }

    private GrpcEtcd bot(Optional<EtcdAccess.Login> login) {
        return bot(Optional.empty(), login);
    }

    private static Optional<EtcdAccess.Tls> tls(Certificates made, String name) {
        var client = new EtcdAccess.ClientCertificate(made.certificate(name), made.key(name));
        return Optional.of(new EtcdAccess.Tls(made.ca(), Optional.of(client)));
    }

    private GrpcEtcd bot(Optional<EtcdAccess.Tls> tls, Optional<EtcdAccess.Login> login) {
        var etcd = new GrpcEtcd(
                new EtcdAccess(
                        tls,
                        login,
                        folder.resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
        opened.add(etcd);
        return etcd;
    }

    private static boolean isCurrent(EndpointView view) {
        return view instanceof Answered answered && answered.reading() instanceof Current;
    }

    private static Answered until(GrpcEtcd etcd, Url endpoint, Predicate<EndpointView> wanted) {
        try {
            return (Answered) Await.value(
                    "the wanted view of " + endpoint,
                    () -> Optional.of(etcd.observe(endpoint, ONE_POLL)).filter(wanted));
        } catch (AssertionError e) {
            throw new AssertionError("still " + etcd.observe(endpoint, ONE_POLL), e);
        }
    }
}
