package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.connection.TlsContextCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests the choice between gRPC and the v2 API, with a current etcd behind an older version's `/version`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("programs")
final class EtcdApiRouterTest {
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final MemberId STRANGER = new MemberId(0x5eedL);
    private static final String OLD = OldVersionProxy.of("2.3.8", "2.3.0");

    private final WallClock clock = new WallClock();
    private RealCluster cluster;
    private Url member;
    private EtcdApiRouter etcd;

    @BeforeAll
    void start() {
        cluster = RealCluster.start("http", 1, List.of("--enable-v2", "--strict-reconfig-check=false"));
        member = cluster.endpoints().getFirst();
        Listening.await(member);
    }

    @BeforeEach
    void open() {
        etcd = open(Optional.empty());
        eventuallyCurrent(member);
    }

    @AfterEach
    void close() {
        etcd.close();
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @Test
    void todays_member_answers_grpc_and_gives_a_snapshot() {
        var seen = eventuallyCurrent(member);
        assertThat(seen.status().dbBytes()).as("only v3 tells it").isPositive();
        assertThat(etcd.call(new EtcdCall.Save("today.db"), member, Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void a_member_that_says_it_is_of_2_3_is_seen_over_the_v2_api() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            var seen = eventuallyCurrent(old.url());
            var today = eventuallyCurrent(member);
            assertThat(seen.status().version()).isEqualTo(new Version(2, 3, 8));
            assertThat(seen.status().memberId()).isEqualTo(today.status().memberId());
            assertThat(seen.status().clusterId()).isEqualTo(today.status().clusterId());
            assertThat(seen.status().leader()).isEqualTo(today.status().leader());
            assertThat(seen.status().term()).isEqualTo(today.status().term());
            assertThat(seen.status().appliedIndex()).isPositive();
            assertThat(members(seen)).isEqualTo(members(today));
        }
    }

    @Test
    void a_member_that_has_no_word_for_its_statistics_at_the_moment_is_asked_again() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            old.losesItsStatistics(3);
            assertThat(etcd.observe(old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            answered -> assertThat(answered.reading()).isInstanceOf(EndpointView.Current.class));
            assertThat(old.hasItsStatistics()).isTrue();
        }
    }

    @Test
    void a_member_that_never_has_one_is_not_known() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            old.losesItsStatistics(Integer.MAX_VALUE);
            assertThat(etcd.observe(old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.why()).contains("does not say which member it is"));
        }
    }

    @Test
    void what_is_asked_of_it_without_a_look_before_goes_over_the_v2_api_too() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            assertThat(etcd.call(new EtcdCall.Remove(STRANGER), old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            CallOutcome.Refused.class,
                            no -> assertThat(no.why()).contains("is not in the cluster"));
            assertThat(etcd.call(new EtcdCall.Save("never.db"), old.url(), Await.DEADLINE))
                    .isEqualTo(new CallOutcome.Refused(
                            "The etcd at " + old.url() + " has the v2 API only, and no snapshots; nothing was sent."));
        }
    }

    /// Until the last member is upgraded a 3.0 has its v3 API switched off.
    @Test
    void a_3_0_among_members_of_2_3_is_seen_with_its_own_version() throws IOException {
        try (var half = OldVersionProxy.of(member, OldVersionProxy.of("3.0.17", "2.3.0"))) {
            assertThat(eventuallyCurrent(half.url()).status().version()).isEqualTo(new Version(3, 0, 17));
        }
    }

    @Test
    void a_member_that_was_upgraded_is_asked_over_grpc_again() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            eventuallyCurrent(old.url());
            old.says(OldVersionProxy.of("3.4.23", "3.4.0"));
            assertThat(etcd.observe(old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.why()).contains("does not speak etcd's v3 API"));
        }
    }

    @Test
    void one_that_freezes_is_silent_for_as_long_as_it_was_asked() throws IOException {
        try (var old = OldVersionProxy.of(member, OLD)) {
            eventuallyCurrent(old.url());
            old.freezes();
            assertThat(LongDeadlines.except(() -> etcd.observe(old.url(), SHORT)))
                    .isInstanceOfSatisfying(EndpointView.Silent.class, silent -> {
                        assertThat(silent.kind()).isEqualTo(Silence.TIMEOUT);
                        assertThat(silent.why()).isEqualTo("no answer within 1 s");
                    });
        }
    }

    @Test
    void the_sentence_of_2_0_is_a_version_and_another_server_is_none() throws IOException {
        try (var oldest = OldVersionProxy.of(member, "etcd 2.0.13")) {
            assertThat(eventuallyCurrent(oldest.url()).status().version()).isEqualTo(new Version(2, 0, 13));
        }
        try (var stranger = OldVersionProxy.of(member, "hello")) {
            assertThat(etcd.observe(stranger.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.kind()).isEqualTo(Silence.OTHER));
        }
    }

    @Test
    void a_proxy_of_that_age_is_no_member_whoever_it_asks() {
        var proxy = cluster.proxy();
        Listening.await(proxy);
        try (var http = new HttpEtcd(
                access(Optional.empty()),
                clock,
                new EtcdHttpClient(new TlsContextCache(Optional.empty()), Optional.empty()))) {
            assertThat(http.observe(proxy, Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.why()).startsWith("a proxy answers there"));
        }
    }

    @Test
    void over_tls_both_show_their_certificates(@TempDir Path home, @TempDir Path abroad) throws IOException {
        var ours = new Certificates("our authority", home)
                .sign("server", "127.0.0.1")
                .sign("bot", "127.0.0.1");
        var theirs = new Certificates("their authority", abroad).sign("bot", "127.0.0.1");
        try (var old = OldVersionProxy.secured(member, OLD, ours);
                var trusting = open(tls(ours.ca(), ours));
                var strange = open(tls(theirs.ca(), ours));
                var stranger = open(tls(ours.ca(), theirs))) {
            assertThat(trusting.observe(old.url(), Await.DEADLINE)).isInstanceOf(EndpointView.Answered.class);
            assertThat(strange.observe(old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.why())
                                    .isEqualTo("its certificate is not signed by the configured CA"));
            assertThat(stranger.observe(old.url(), Await.DEADLINE))
                    .isInstanceOfSatisfying(
                            EndpointView.Silent.class,
                            silent -> assertThat(silent.kind()).isEqualTo(Silence.TLS));
        }
    }

    @Test
    void nobody_at_all_is_silence_as_ever() {
        var nowhere = new Url("http", "127.0.0.1", FreePorts.claim());
        assertThat(etcd.observe(nowhere, Await.DEADLINE))
                .isInstanceOfSatisfying(
                        EndpointView.Silent.class,
                        silent -> assertThat(silent.why()).isEqualTo("connection refused"));
        assertThat(etcd.call(new EtcdCall.Remove(STRANGER), nowhere, Await.DEADLINE))
                .isInstanceOf(CallOutcome.NotNow.class);
    }

    private static List<?> members(EndpointView.Answered view) {
        return ((EndpointView.Current) view.reading()).members();
    }

    private EndpointView.Answered eventuallyCurrent(Url endpoint) {
        try {
            return Await.value(
                    endpoint + " reads",
                    () -> etcd.observe(endpoint, Await.DEADLINE) instanceof EndpointView.Answered answered
                                    && answered.reading() instanceof EndpointView.Current
                            ? Optional.of(answered)
                            : Optional.empty());
        } catch (AssertionError e) {
            throw new AssertionError("still " + LongDeadlines.except(() -> etcd.observe(endpoint, SHORT)), e);
        }
    }

    private EtcdApiRouter open(Optional<EtcdAccess.Tls> tls) {
        return new EtcdApiRouter(access(tls), clock);
    }

    private EtcdAccess access(Optional<EtcdAccess.Tls> tls) {
        return new EtcdAccess(
                tls,
                Optional.empty(),
                cluster.directory().resolve("snapshots"),
                new SharedEventLoops(),
                Optional.empty(),
                Optional::empty);
    }

    private static Optional<EtcdAccess.Tls> tls(Path ca, Certificates bot) {
        return Optional.of(new EtcdAccess.Tls(
                ca, Optional.of(new EtcdAccess.ClientCertificate(bot.certificate("bot"), bot.key("bot")))));
    }
}
