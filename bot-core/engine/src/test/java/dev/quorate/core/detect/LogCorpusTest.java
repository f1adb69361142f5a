package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine.Level;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Holds every [LogPattern] of the product against the lines that real etcd, systemd and kubelet wrote.
final class LogCorpusTest {
    private static final Map<String, LogPattern> PATTERNS = findPatterns();

    /// The fault, a pattern that must find it in every release and format, and what its first group must be.
    private static final String EXPECTED = """
        address-missing PortOrLockCause.BAD_ADDRESS_LINE 10.0.1.9
        bad-ciphers BadSettingsCause.BAD_CIPHERS_LINE
        bad-flag-value StartFailures.BAD_VALUE_LINE
        bad-timeouts StartFailures.BAD_VALUE_LINE
        bad-variable StartFailures.BAD_VALUE_LINE
        called-without-tls PeerLines.REJECTED_CALLER 10.0.1.2
        called-without-tls PeerSchemeDetector.NOT_TLS_LINE
        called-without-tls PeerSchemeDetector.REJECTED_NO_CLIENT_LINE
        calls-with-tls PeerLines.PEER_ID
        calls-with-tls PeerSchemeDetector.NOT_TLS_LINE
        calls-without-tls PeerLines.PEER_ID 84520a66ae161036
        calls-without-tls PeerSchemeDetector.HUNG_UP_LINE
        certificate-expired CertificateExpiryDetector.EXPIRED_LINE
        certificate-expired CertificateMismatchDetector.TLS_ERROR_LINE
        certificate-foreign PeerLines.REJECTED_CALLER 10.0.1.2
        certificate-foreign TrustTable.UNKNOWN_CA_LINE
        certificate-refused CertificateMismatchDetector.REFUSAL_LINE
        certificate-refused StartTimeoutCause.PEER_REFUSAL_LINE
        certificate-server-only CertificateMismatchDetector.KEY_USAGE_LINE
        certificate-stranger CertificateMismatchDetector.STRANGER_LINE 10.0.1.2
        data-denied MissingFileCause.DATA_DENIED_LINE
        data-denied WrongOwnerCause.DENIED_LINE
        data-locked PortOrLockCause.FILE_LOCKED_LINE
        database-denied DamagedDataCause.HOST_FAULT_LINE
        database-denied MissingFileCause.DATA_DENIED_LINE
        database-header DamagedDataCause.DAMAGED_DB_LINE
        database-missing DamagedDataCause.MISSING_DB_LINE
        database-pages DamagedDataCause.BBOLT_STACK_FRAME
        database-pages DamagedDataCause.DAMAGED_DB_LINE
        database-pages StoppedUnitCause.PANIC_LINE
        defragmented BacklogDetector.DEFRAG_END_LINE
        defragmenting BacklogDetector.DEFRAG_START_LINE
        disk-failing UnwritableDiskCause.IO_ERROR_LINE
        disk-full StartFailures.NO_SPACE_LINE
        few-files OpenFilesDetector.FILE_LIMIT_LINE
        flag-without-value StartFailures.BAD_VALUE_LINE
        healthy BacklogDetector.DEFRAG_END_LINE
        healthy ElectionHistory.ELECTION_LINE
        healthy HostOutputLayout.MILESTONE_PATTERN
        healthy SlowNetworkDetector.RECONNECT_LINE
        healthy StartLog.DATA_DIR_LINE /srv/2
        healthy StartLog.READY_LINE
        healthy StartLog.SHUTDOWN_LINE
        join-with-wrong-list BadSettingsCause.JOIN_ERROR_LINE
        key-denied MissingFileCause.OPEN_DENIED_LINE /srv/tls/good.key
        key-empty MissingFileCause.BAD_KEY_PAIR_LINE
        key-is-certificate MissingFileCause.BAD_KEY_PAIR_LINE
        key-missing MissingFileCause.NO_FILE_LINE /srv/tls/good.key
        key-not-set MissingFileCause.HALF_PAIR_LINE
        key-of-another MissingFileCause.BAD_KEY_PAIR_LINE
        kubelet KubeletCause.BAD_MANIFEST_LINE
        kubelet KubeletCause.CONTAINER_ERROR_LINE
        kubelet KubeletCause.IMAGE_ERROR_LINE
        kubelet KubeletCause.KUBELET_EXIT_LINE
        leader-moved ElectionHistory.TRANSFER_LINE
        leader-paused CpuStarvationDetector.LATE_HEARTBEAT_LINE
        member-and-proxy RefusedDataDirCause.PROXY_DIR_LINE
        name-in-listen-url BadSettingsCause.IP_EXPECTED_LINE
        name-not-in-cluster BadSettingsCause.JOIN_ERROR_LINE
        newer-data WrongVersionCause.DATA_VERSION_LINE
        newer-data WrongVersionCause.DOWNGRADE_LINE
        no-memory DamagedDataCause.HOST_FAULT_LINE
        no-memory OutOfMemoryCause.ALLOC_FAILURE_LINE
        other-cluster ForeignDataCause.ID_MISMATCH_LINE
        own-name-unknown DnsFailureCause.LOOKUP_ERROR_LINE gone.test
        own-name-unknown DnsFailureCause.STARTUP_DNS_LINE
        parent-denied MissingFileCause.DATA_DENIED_LINE
        peer-down BlockedPeerPortCause.DIAL_ERROR_LINE 10.0.1.2
        peer-name-unknown DnsFailureCause.LOOKUP_ERROR_LINE gone.test
        peer-name-unknown Whereabouts.LOOKUP_LINE gone.test
        peer-stopped HostOutputLayout.EXPECTED_PATTERN
        peer-stopped PeerLines.PEER_ID 940feae903dd7834
        peer-tls-without-files StartFailures.BAD_VALUE_LINE
        peer-unreachable UnreachableHostDetector.NO_ANSWER_LINE 10.0.1.3
        port-taken PortOrLockCause.PORT_TAKEN_LINE 10.0.1.1
        proxy-cannot-connect WebProxyCause.PROXY_ERROR_LINE
        proxy-down WebProxyCause.PROXY_ERROR_LINE
        proxy-forbids WebProxyCause.PROXY_ERROR_LINE
        proxy-forbids-http WebProxyCause.REFUSED_AS_REMOVED_LINE
        proxy-wants-login WebProxyCause.PROXY_ERROR_LINE
        read-only LoggedFaultCheck.READ_ONLY_LINE
        read-only UnwritableDiskCause.READ_ONLY_LINE /srv/1/.touch
        removed FatalLine.ENDED_BY_ITSELF
        removed ForeignDataCause.REMOVED_LINE
        set-twice StartFailures.CONFLICT_LINE ETCD_NAME
        replacement RoutineWarnings.NEW_MEMBER_LINE
        replacement RoutineWarnings.REMOVAL_LINE 910054c0ee2bca8d
        rolling-restart StartLog.SHUTDOWN_LINE
        slow-disk SlowDiskDetector.SLOW_SYNC_LINE
        slow-read HeavyClientDetector.CLIENT_FIELD 10.0.1.2
        slow-read HeavyClientDetector.KEY_FIELD /key/
        slow-read HeavyClientDetector.RESPONSE_SIZE_FIELDS 3
        stray-word StartFailures.BAD_VALUE_LINE
        stream-lost PeerLines.PEER_ID 940feae903dd7834
        stream-lost SlowNetworkDetector.STREAM_LOST_LINE
        systemd MissingFileCause.CHDIR_ERROR_LINE
        systemd MissingFileCause.EXEC_FORMAT_LINE
        systemd MissingFileCause.NAMESPACE_ERROR_LINE
        systemd MissingFileCause.NAMESPACE_PATH_LINE /absent
        systemd MissingFileCause.NO_ENV_FILE_LINE
        systemd MissingFileCause.NO_USER_LINE
        systemd MissingFileCause.SPAWN_ERROR_LINE EXEC
        systemd StartLog.EXIT_LINE
        systemd StartTimeoutCause.TIMEOUT_LINE
        systemd StartTimeoutCause.UNIT_RESULT_LINE timeout
        systemd StoppedUnitCause.DEPENDENCY_LINE
        systemd StoppedUnitCause.KILL_LINE
        systemd StoppedUnitCause.START_LIMIT_LINE
        systemd StoppedUnitCause.STOP_LINE
        tls-without-files MissingFileCause.HALF_PAIR_LINE
        unknown-flag StartFailures.UNKNOWN_FLAG_LINE nmae
        url-not-in-cluster BadSettingsCause.JOIN_ERROR_LINE
        v2-data WrongVersionCause.FATAL_BLOCKER_LINE
        wal-changed DamagedDataCause.DAMAGED_WAL_LINE
        wal-missing DamagedDataCause.DAMAGED_WAL_LINE
        wal-overwritten DamagedDataCause.DAMAGED_WAL_LINE
        wiped WipedDataCause.BOOTSTRAPPED_LINE
        wiped-and-joining WipedDataCause.TOCOMMIT_LINE 0
        """;

    /// These tell of no fault, or only together with another pattern or fact. So do those that `healthy` expects.
    /// etcd 3.4 logs the stop of a peer as an error.
    private static final Set<String> HARMLESS = Set.of(
            "ElectionHistory.TRANSFER_LINE",
            "EmptyStartCause.CAMPAIGN_LINE",
            "FatalLine.ERROR_LINE",
            "HostOutputLayout.ERROR_PATTERN",
            "HostOutputLayout.EXPECTED_PATTERN",
            "HostOutputLayout.GOAL_PATTERN",
            "PeerLines.PEER_ID",
            "RecentWarnings.ERROR_LINE",
            "RecentWarnings.SOURCE_FILE",
            "SlowNetworkDetector.STREAM_LOST_LINE",
            "StartLog.LAUNCH_LINE",
            "StartLog.LISTENING_LINE");

    private static final Pattern SOURCE = Pattern.compile(
            "(etcd|bbolt|grpc-go|Go) v\\d+\\.\\d+\\.\\d+ [\\w/]+\\.go|systemd|the kernel|kubelet|Docker|Podman");

    static Stream<String> expectations() {
        return EXPECTED.lines();
    }

    @ParameterizedTest
    @MethodSource("expectations")
    void a_fault_is_found_in_every_release_and_format(String row) {
        var cells = row.split(" ", -1);
        assertThat(PATTERNS).containsKey(cells[1]);
        var pattern = PATTERNS.get(cells[1]);
        var variants = LogCorpus.read(cells[0]);
        assertThat(variants).isNotEmpty();

        variants.values()
                .removeIf(lines -> lines.stream()
                        .anyMatch(line -> cells.length > 2 ? pattern.captures(line, cells[2]) : pattern.matches(line)));
        assertThat(variants.keySet()).as("missed by %s", row).isEmpty();
    }

    @Test
    void every_recorded_fault_has_its_pattern() {
        assertThat(expectations().map(row -> row.split(" ", -1)[0]).distinct())
                .containsExactlyInAnyOrderElementsOf(LogCorpus.listFaults());
    }

    @Test
    void every_wording_has_a_recorded_line_or_names_its_source() {
        var lines = LogCorpus.listFaults().stream()
                .flatMap(fault -> LogCorpus.read(fault).values().stream())
                .flatMap(List::stream)
                .toList();
        var unproven = new ArrayList<String>();
        PATTERNS.forEach((name, pattern) -> pattern.wordings().stream()
                .filter(wording ->
                        wording.source().filter(SOURCE.asMatchPredicate()).isEmpty())
                .filter(wording -> lines.stream().noneMatch(new LogPattern(List.of(wording))::matches))
                .forEach(wording -> unproven.add(name + ": " + wording.regex())));

        assertThat(unproven)
                .as("Add the fault to deploy/tools/record-logs, or name the source with LogPattern.from")
                .isEmpty();
    }

    /// One recorded line would vouch for all of them.
    @Test
    void no_wording_hides_alternatives() {
        assertThat(PATTERNS.values().stream()
                        .flatMap(pattern -> pattern.wordings().stream())
                        .map(wording -> wording.regex().pattern())
                        .filter(regex -> dropGroups(regex).contains("|")))
                .isEmpty();
    }

    @Test
    void no_fault_is_found_in_the_log_of_a_healthy_member() {
        var alarms = new TreeMap<String, String>();
        LogCorpus.read("healthy").values().stream()
                .flatMap(List::stream)
                .forEach(line -> PATTERNS.forEach((name, pattern) -> {
                    if (pattern.matches(line) && !HARMLESS.contains(name) && !EXPECTED.contains("healthy " + name)) {
                        alarms.putIfAbsent(name, line.text());
                    }
                }));

        assertThat(alarms).isEmpty();
    }

    @Test
    void every_format_is_recorded_and_has_its_levels_and_its_starts_read() {
        var healthy = LogCorpus.read("healthy");
        assertThat(healthy.keySet())
                .containsExactly(
                        "3.4/journal",
                        "3.4/json",
                        "3.4/text",
                        "3.5/json",
                        "3.6/console",
                        "3.6/json",
                        "3.7/console",
                        "3.7/json");
        var start = PATTERNS.get("StartLog.LAUNCH_LINE").or(PATTERNS.get("StartLog.LISTENING_LINE"));
        healthy.forEach((variant, lines) -> assertThat(lines).as(variant).anyMatch(start::matches));

        var ended = LogCorpus.read("wiped");
        ended.remove("3.4/journal");
        ended.forEach((variant, lines) -> assertThat(lines)
                .as(variant)
                .filteredOn(line -> line.parsed().level() == Level.FATAL)
                .extracting(LogLine::message)
                .singleElement()
                .asString()
                .matches("(discovery failed: )?member \\w+ has already been bootstrapped"));
    }

    private static String dropGroups(String regex) {
        var rest = regex.replaceAll("\\\\.", "").replaceAll("\\[[^]]*]", "");
        while (rest.contains("(")) {
            rest = rest.replaceAll("\\([^()]*\\)", "");
        }
        return rest;
    }

    private static Map<String, LogPattern> findPatterns() {
        var found = new TreeMap<String, LogPattern>();
        try {
            for (var name : findClassesThatUsePatterns()) {
                var type = Class.forName(name);
                for (var field : type.getDeclaredFields()) {
                    if (field.getType() == LogPattern.class && Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        found.put(type.getSimpleName() + "." + field.getName(), (LogPattern) field.get(null));
                    }
                }
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return found;
    }

    /// Searches all modules of the core. This test is in the last one, so all are compiled.
    private static List<String> findClassesThatUsePatterns() throws IOException {
        var names = new ArrayList<String>();
        try (var files = Files.walk(Path.of(".."))) {
            for (var file : files.filter(path -> path.toString().matches(".*/target/classes/.*\\.class"))
                    .toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("/LogPattern;")) {
                    names.add(file.toString()
                            .replaceAll(".*/target/classes/|\\.class$", "")
                            .replace('/', '.'));
                }
            }
        }
        return names;
    }
}
