package dev.quorate.core.detect.load;

import static dev.quorate.core.detect.BrokenHost.EXITED;
import static dev.quorate.core.detect.BrokenHost.STARTING;
import static dev.quorate.core.detect.BrokenHost.commands;
import static dev.quorate.core.detect.BrokenHost.evidence;
import static dev.quorate.core.detect.BrokenHost.fatal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.detect.BrokenHost;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.host.StartTimeoutCause;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Remedy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Incidents from public reports, with the lines that etcd and systemd log for them.
final class ReportedCausesTest {
    private static final String READY = """
        {"level":"info","caller":"embed/serve.go:104","msg":"ready to serve client requests"}\
        """;
    private static final String TIMED_OUT = "etcd2.service: start operation timed out. Terminating.";
    private static final String FAILED = "etcd2.service: Failed with result 'timeout'.";
    private static final String PLAIN_CALL = """
        {"level":"warn","caller":"embed/config_logging.go:170","msg":"rejected connection on peer endpoint",\
        "remote-addr":"10.0.1.2:39208","server-name":"","error":"tls: first record does not look like a TLS handshake"}\
        """;

    @Test
    void a_start_that_times_out_after_etcd_was_ready_needs_no_more_time() {
        var host = timedOutAfterReady(80);
        assertThat(commands(host.finding("ready-not-heard"))).anyMatch(line -> line.contains("Type=simple"));

        host.where(one -> one.arguments = List.of("/bin/sh", "-c", "/usr/bin/etcd --config-file /etc/etcd.conf.yml"));
        assertThat(commands(host.logs(STARTING).finding("ready-not-heard")))
                .anyMatch(line -> line.contains("NotifyAccess=all"))
                .noneMatch(line -> line.contains("infinity"));
    }

    @Test
    void a_start_that_was_too_slow_still_needs_more_time() {
        var _ = timedOutAfterReady(6).finding("start-timeout");
        var _ = timedOutAfterReady(80).logs(STARTING, TIMED_OUT, FAILED).finding("start-timeout");
        var _ = BrokenHost.ofThree()
                .logs(Source.ETCD, Duration.ofHours(1), READY, "Started etcd2.service - etcd.")
                .logs(STARTING, TIMED_OUT, FAILED)
                .ended("activating", "timeout")
                .finding("start-timeout");
    }

    @Test
    void a_slow_start_names_the_share_of_old_history_where_that_was_read() {
        var slow = findSlowStart(Map.of(Metric.KEYS, 36.0, Metric.REVISION, 12_001.0, Metric.COMPACTED, 0.0));
        assertThat(BrokenHost.evidence(slow)).contains("10.0.1.1 keeps 12,000 revisions of 36 keys.");
        assertThat(slow.meaning()).contains("at least 99% of them are old history");
        assertThat(commands(slow)).endsWith("free space");

        var compacted = findSlowStart(Map.of(Metric.KEYS, 36.0, Metric.REVISION, 12_001.0, Metric.COMPACTED, 11_900.0));
        var unread = findSlowStart(Map.of(Metric.KEYS, 36.0, Metric.REVISION, 12_001.0));
        assertThat(List.of(compacted, unread))
                .allSatisfy(finding -> assertThat(finding.toString()).doesNotContain("revision"));
    }

    private static Finding findSlowStart(Map<Metric, Double> values) {
        var seen = timedOutAfterReady(6).seen();
        var series = new HashMap<Metrics.Series, Double>();
        values.forEach((metric, value) ->
                series.put(new Metrics.Series(metric, MemberId.NOBODY, Double.POSITIVE_INFINITY), value));
        var vitals = Vitals.NONE.withSamples(List.of(new Metrics(Scene.AT, series)));
        var sampled = seen.withExam(
                seen.exam().withEndpoints(Map.of(seen.endpoints().getFirst().endpoint(), vitals)));
        return new StartTimeoutCause()
                .detect(ObservedHost.at(Scene.address(2), sampled).orElseThrow())
                .orElseThrow();
    }

    @Test
    void a_member_that_serves_while_systemd_still_waits_is_warned_of() {
        var scene = Scene.of(3).host(2, host -> host.symptoms = Symptoms.NONE.withStartSeconds(90));
        assertThat(found(scene, Map.of(2, READY))).isEmpty();

        scene.host(2, host -> host.subState = "start");
        assertThat(found(scene, Map.of(2, READY)))
                .extracting(one -> one.code().id())
                .containsExactly("unit-stays-activating");
    }

    @Test
    void tls_that_the_member_list_lacks_is_taken_back_and_nothing_is_recovered() {
        var scene = listening("https");
        var list = scene.clear().members();
        scene.reading(1, new EndpointView.NotCurrent("no leader", list))
                .silent(2)
                .silent(3);

        var found = found(scene, Map.of());

        assertThat(found)
                .extracting(one -> one.code().id())
                .containsExactly("peer-scheme-differs", "peer-scheme-differs", "peer-scheme-differs", "no-quorum");
        assertThat(found.getFirst().cures().getFirst().words())
                .contains("`ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380`", "10.0.1.2 and 10.0.1.3");
        assertThat(found).flatMap(Finding::commands).isEmpty();
    }

    @Test
    void where_no_member_answers_the_logs_tell_the_scheme() {
        assertThat(schemes("https", Map.of(1, PLAIN_CALL)))
                .containsExactly("10.0.1.1 listens for its peers with https, but they connect to it with http.");
        assertThat(schemes("http", Map.of(2, probe("tls: first record does not look like a TLS handshake"))))
                .containsExactly("10.0.1.1 listens for its peers with http, but they connect to it with https.");
    }

    @Test
    void a_client_without_tls_is_not_taken_for_a_member() {
        var anyPort = "rejected connection from \"10.0.1.2:53244\" (error \"tls: first record does not look like a TLS"
                + " handshake\", ServerName \"\")";

        assertThat(schemes("https", Map.of(1, PLAIN_CALL.replace("on peer", "on client"), 2, probe("EOF"))))
                .isEmpty();
        assertThat(schemes("https", Map.of(1, PLAIN_CALL.replace("10.0.1.2", "10.0.1.22"))))
                .isEmpty();
        assertThat(schemes("https", Map.of(1, anyPort))).isEmpty();
        assertThat(schemes("https", Map.of(1, anyPort, 2, probe("EOF")))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        failed to find any PEM data in key input ~ its key /pki/peer.key is empty
        failed to parse private key ~ its key /pki/peer.key is empty or not valid
        failed to find any PEM data in certificate input ~ its certificate /pki/peer.pem is empty
        found a certificate rather than a key in the PEM for the private key ~ a setting for a key names a certificate
        failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched ~ names a key
        failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks ~ its certificate /pki/peer.pem is
        failed to find PEM block with type ending in "PRIVATE KEY" in key input ~ its key /pki/peer.key is
        private key does not match public key ~ /pki/peer.pem and /pki/peer.key do not belong together
        """)
    void a_key_or_certificate_that_does_not_load_is_named(String error, String summary) {
        var finding = BrokenHost.failingWith(fatal("discovery failed", "tls: " + error.replace("\"", "\\\"")))
                .where(host -> host.environment.putAll(
                        Map.of("ETCD_PEER_CERT_FILE", "/pki/peer.pem", "ETCD_PEER_KEY_FILE", "/pki/peer.key")))
                .finding("key-mismatch");

        assertThat(finding.summary()).contains(summary);
        assertThat(commands(finding)).contains("openssl pkey -pubout -in /pki/peer.key");
    }

    @Test
    void a_key_that_is_not_set_is_asked_for() {
        var finding = BrokenHost.failingWith(fatal("listener failed", "KeyFile and CertFile must both be present"))
                .finding("key-mismatch");

        assertThat(finding.cures().getFirst().words()).contains("set both cert-file and key-file");
    }

    @Test
    void data_that_was_left_in_the_former_directory_is_not_gone() {
        var host = BrokenHost.failingWith(fatal("discovery failed", "member 2 has already been bootstrapped"))
                .where(SceneHost::wiped);
        var _ = host.finding("data-wiped");

        host.examined(exam ->
                HostExam.ofLog(exam.log()).withFiles(List.of(new HostExam.SizedFile("/srv/old/member/wal", 4096))));

        assertThat(host.finding("data-dir-changed").cures().get(1).words()).contains("set `ETCD_DATA_DIR=/srv/old` in");
        assertThat(host.advice()).endsWith("start member 10.0.1.2").noneMatch(line -> line.startsWith("replace"));
    }

    @ParameterizedTest
    @CsvSource({
        "--data-dir=/srv/etcd, remove ETCD_DATA_DIR from",
        "--data-dir=${ETCD_DATA_DIR}/one, keep the value of --data-dir",
        "--data-dir=${ETCD_DATA_DIR}, remove --data-dir from"
    })
    void of_a_setting_that_is_given_twice_the_value_of_the_flag_stays(String flag, String cure) {
        var finding = BrokenHost.failingWith(
                        "conflicting environment variable \"ETCD_DATA_DIR\" is shadowed by corresponding command-line"
                                + " flag")
                .where(host -> host.arguments = List.of("/usr/bin/etcd", flag))
                .finding("setting-given-twice");

        assertThat(finding.cures().getFirst().words()).contains(cure);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
        data-directory-mode ~ chmod 700 /var/lib/etcd2 ~ cannot access data directory: directory "/var/lib/etcd2","drwxr-xr-x" exist without desired file permission "-rwx------".
        member-and-proxy ~ /var/lib/etcd2/proxy ~ invalid datadir. Both member and proxy directories exist.
        member-and-proxy ~ /var/lib/etcd2/proxy ~ {"level":"fatal","msg":"invalid datadir; both member and proxy directories exist"}
        cannot-run-program ~ ETCD_UNSUPPORTED_ARCH ~ etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH=arm64 set
        cannot-run-program ~ ETCD_UNSUPPORTED_ARCH ~ {"level":"error","msg":"Refusing to run etcd on unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set","arch":"riscv64"}
        cannot-run-program ~ uname -m ~ exec /usr/local/bin/etcd: exec format error
        bad-setting ~ correct ETCD_SNAPSHOT_COUNT in ~ error verifying flags, invalid value "many" for ETCD_SNAPSHOT_COUNT: parse error.
        cannot-run-program ~ WorkingDirectory= ~ etcd2.service: Failed at step CHDIR spawning /usr/bin/etcd: No such file or directory
        cannot-run-program ~ ReadWritePaths= ~ etcd2.service: Failed at step NAMESPACE spawning /usr/bin/etcd: No such file or directory
        peer-name-unresolved ~ getent hosts -- c.corp.test ~ failed resolving host c.corp.test:2380 (lookup c.corp.test on 10.0.1.254:53: server misbehaving); retrying in 1s
        peer-name-unresolved ~ getent hosts -- c.corp.test ~ {"level":"warn","msg":"failed to resolve URL Host","host":"c.corp.test:2380","error":"lookup c.corp.test: no such host"}
        """)
    void a_start_that_fails_over_its_host_gets_the_cure_for_that(String code, String cure, String line) {
        assertThat(Remedy.of(BrokenHost.failingWith(line).finding(code).cures()).text())
                .contains(cure);
    }

    @Test
    void a_web_proxy_is_named_without_its_password() {
        var host = BrokenHost.failingWith(probe("proxyconnect tcp: dial tcp 10.0.1.254:3128: i/o timeout"));
        assertThat(host.findings()).isEmpty();

        host.where(one -> one.environment.put("https_proxy", "http://me:hunter2@10.0.1.254:3128"));
        assertThat(host.finding("peers-behind-proxy").toString())
                .contains("https_proxy", "NO_PROXY")
                .doesNotContain("hunter2");
    }

    @Test
    void the_name_of_a_host_that_is_gone_does_not_explain_a_crash() {
        var _ = BrokenHost.ofThree()
                .logs(STARTING, probe("dial tcp: lookup c.corp.test: no such host"), "walpb: crc mismatch", EXITED)
                .finding("wal-damaged");
    }

    @Test
    void a_closed_listener_is_blamed_on_the_ciphers_only_if_they_lack_that_of_http2() {
        var host = BrokenHost.failingWith("accept tcp [::]:2379: use of closed network connection");
        assertThat(host.findings()).isEmpty();

        host.where(one -> one.environment.put("ETCD_CIPHER_SUITES", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"));
        assertThat(host.finding("bad-setting").summary()).contains("cipher-suites");
    }

    @Test
    void a_name_in_a_listen_url_is_explained() {
        assertThat(BrokenHost.failingWith(
                                fatal("failed to verify flags", "expected IP in URL for binding (https://node3:2379)"))
                        .finding("bad-setting")
                        .summary())
                .contains("needs an IP address");
    }

    @Test
    void elections_are_no_second_fault_beside_a_member_that_crashes() {
        var host = BrokenHost.ofThree();
        for (var term = 3; term < 8; term++) {
            host.logs("raft.node: 8d2df92972e0b48d elected leader cdda7e363b3bd429 at term " + term);
        }
        host.logs(STARTING, fatal("discovery failed", "walpb: crc mismatch"), EXITED);

        assertThat(new FlappingLeaderDetector().in(host.seen())).isEmpty();
    }

    @Test
    void an_error_that_repeats_is_quoted_once() {
        var host = BrokenHost.ofThree().logs("error one", "error two", "error two", "error two", "error two");

        assertThat(evidence(Findings.detect(host.seen()).getFirst())).containsSequence("error one", "error two");
    }

    private static BrokenHost timedOutAfterReady(int secondsAgo) {
        return BrokenHost.ofThree()
                .logs(Source.ETCD, Duration.ofSeconds(secondsAgo), STARTING, READY)
                .logs(TIMED_OUT, FAILED)
                .ended("activating", "timeout");
    }

    private static String probe(String error) {
        return """
            {"level":"warn","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status",\
            "round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"%s","rtt":"0s","error":"%s"}\
            """.formatted(Scene.id(1).hex(), error);
    }

    private static Scene listening(String scheme) {
        var scene = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            scene.host(number, host -> host.environment.put("ETCD_LISTEN_PEER_URLS", scheme + "://0.0.0.0:2380"));
        }
        return scene;
    }

    private static List<String> schemes(String scheme, Map<Integer, String> logs) {
        return found(listening(scheme).silent(1).silent(2).silent(3), logs).stream()
                .filter(one -> one.code().id().equals("peer-scheme-differs"))
                .map(Finding::summary)
                .toList();
    }

    private static List<Finding> found(Scene scene, Map<Integer, String> logs) {
        var exams = new HashMap<Address, HostExam>();
        logs.forEach((number, line) -> exams.put(
                Scene.address(number), HostExam.ofLog(List.of(LogLine.ofEtcd(Scene.AT.minusSeconds(20), line)))));
        return Findings.detect(scene.state().withExam(Examination.NONE.withHosts(exams))).stream()
                .filter(Finding::matters)
                .toList();
    }
}
