package dev.quorate.core.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The flags of etcd 2.3 to 3.6 by the kind of their value, without the prefix `experimental-`.
public enum FlagKind {
    SWITCH("true or false", """
        auto-tls client-cert-auth debug discovery-insecure-skip-tls-verify discovery-insecure-transport
        enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof enable-v2
        compact-hash-check-enabled enable-lease-checkpoint enable-lease-checkpoint-persist initial-corrupt-check
        memory-mlock stop-grpc-service-on-defrag txn-mode-write-with-shared-buffer force-new-cluster
        initial-election-tick-advance peer-auto-tls peer-client-cert-auth peer-skip-client-san-verification pre-vote
        socket-reuse-address socket-reuse-port strict-reconfig-check unsafe-no-fsync version
        """),
    COUNT("a whole number, without a unit", """
        snapshot-catchup-entries snapshot-catch-up-entries snapshot-count auth-token-ttl bcrypt-cost
        bootstrap-defrag-threshold-megabytes election-timeout heartbeat-interval max-concurrent-streams
        max-request-bytes max-snapshots max-txn-ops max-wals self-signed-cert-validity proxy-dial-timeout
        proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout
        """),
    INTEGER("a whole number, without a unit", """
        quota-backend-bytes backend-batch-limit compaction-batch-limit distributed-tracing-sampling-rate
        max-learners
        """),
    DURATION("a number with a unit, such as 10s", """
        backend-batch-interval compact-hash-check-time compaction-sleep-interval corrupt-check-time
        discovery-dial-timeout discovery-keepalive-time discovery-keepalive-timeout discovery-request-timeout
        downgrade-check-time grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout
        raft-read-timeout raft-write-timeout warning-apply-duration warning-unary-request-duration
        watch-progress-notify-interval
        """),
    TEXT("a text", """
        advertise-client-urls auth-token auto-compaction-mode auto-compaction-retention backend-bbolt-freelist-type
        ca-file cert-file cipher-suites client-cert-allowed-hostname client-cert-file client-crl-file
        client-key-file config-file cors data-dir discovery discovery-cacert discovery-cert discovery-endpoints
        discovery-fallback discovery-key discovery-password discovery-proxy discovery-srv discovery-srv-name
        discovery-token discovery-user distributed-tracing-address distributed-tracing-instance-id
        distributed-tracing-service-name enable-v2v3 feature-gates host-whitelist initial-advertise-peer-urls
        initial-cluster initial-cluster-state initial-cluster-token key-file listen-client-http-urls
        listen-client-urls listen-metrics-urls listen-peer-urls log-format log-level log-output log-outputs
        log-package-levels log-rotation-config-json logger metrics name peer-ca-file peer-cert-allowed-cn
        peer-cert-allowed-hostname peer-cert-file peer-client-cert-file peer-client-key-file peer-crl-file
        peer-key-file peer-trusted-ca-file proxy tls-max-version tls-min-version trusted-ca-file v2-deprecation
        wal-dir
        """);

    private static final Map<String, FlagKind> BY_FLAG = Arrays.stream(values())
            .flatMap(kind -> Arrays.stream(kind.flags.strip().split("\\s", -1)).map(flag -> Map.entry(flag, kind)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final String expectedForm;
    private final String flags;

    FlagKind(String expectedForm, String flags) {
        this.expectedForm = expectedForm;
        this.flags = flags;
    }

    /// Returns empty for an unknown flag.
    public static Optional<FlagKind> of(String flag) {
        return Optional.ofNullable(BY_FLAG.get(flag.replaceFirst("^experimental-", "")));
    }

    /// Returns all flags in alphabetical order.
    public static List<String> listAllFlags() {
        return BY_FLAG.keySet().stream().sorted().toList();
    }

    /// Says for people what to write.
    String describeExpected() {
        return expectedForm;
    }

    /// Whether Go's package `flag` parses this value.
    public boolean accepts(String value) {
        return switch (this) {
            case SWITCH -> SettingValues.isTrue(value) || value.matches("0|f|F|false|FALSE|False");
            case COUNT ->
                value.matches("\\d.*")
                        && GoIntegers.parseLiteral(value)
                                .filter(n -> n.bitLength() <= 64)
                                .isPresent();
            case INTEGER -> GoIntegers.parseFlag(value).isPresent();
            case DURATION ->
                value.length() < 100 && value.matches("[-+]?(0|((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))++)");
            case TEXT -> true;
        };
    }
}
