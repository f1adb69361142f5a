package dev.quorate.core.detect;

import static dev.quorate.core.detect.BrokenHost.EXITED;
import static dev.quorate.core.detect.BrokenHost.STARTING;
import static dev.quorate.core.detect.BrokenHost.commands;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// All detectors look at a host whose log has the recorded lines of a fault, in each release and format.
final class RecordedCausesTest {
    private static final String PROXY = "http://me:hunter2@10.0.1.80:3128";
    private static final String FOUNDERS = "a=http://10.0.1.1:2380,b=http://10.0.1.2:2380,c=http://10.0.1.3:2380";

    @ParameterizedTest
    @CsvSource(textBlock = """
        address-missing, address-missing
        bad-variable, bad-setting
        data-denied, file-not-readable
        data-locked, data-locked
        database-denied, file-not-readable
        database-header, database-damaged
        database-missing, database-missing
        database-pages, database-damaged
        disk-failing, disk-failing
        key-denied, file-not-readable
        key-missing, file-missing
        key-of-another, key-mismatch
        member-and-proxy, member-and-proxy
        newer-data, data-from-newer-etcd
        no-memory, out-of-memory
        own-name-unknown, peer-name-unresolved
        parent-denied, file-not-readable
        port-taken, port-taken
        read-only, disk-read-only
        set-twice, setting-given-twice
        tls-without-files, key-mismatch
        unknown-flag, unknown-flag
        v2-data, upgraded-too-early
        wal-changed, wal-damaged
        wal-missing, wal-damaged
        wal-overwritten, wal-damaged
        wiped-and-joining, data-wiped
        """)
    void a_failed_start_has_the_same_cause_in_every_format(String fault, String code) {
        LogCorpus.read(fault)
                .forEach((variant, lines) -> assertThat(codes(starting(lines).logs(EXITED)))
                        .as(variant)
                        .containsExactly(code));
    }

    @Test
    void members_that_run_without_a_leader_behind_a_web_proxy_get_no_proxy_and_a_restart() {
        LogCorpus.read("proxy-forbids").forEach((variant, lines) -> {
            var host = runningBehindProxy(lines, Map.of("NO_PROXY", "localhost,127.0.0.1"));

            var finding = host.finding("peers-behind-proxy");
            assertThat(finding.summary())
                    .as(variant)
                    .startsWith("etcd runs on 10.0.1.2")
                    .contains("HTTP_PROXY");
            assertThat(finding.cures().getFirst().words()).contains("10.0.1.1,10.0.1.2,10.0.1.3", "NO_PROXY");
            assertThat(commands(finding).getLast()).startsWith("systemctl restart");
            assertThat(finding.toString()).doesNotContain("hunter2");
            assertThat(host.advice()).noneMatch(command -> command.matches("(replace|restore|recover) .*"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.1.0/24", "localhost, 10.0.1.1, 10.0.1.3:2380", "*"})
    void a_proxy_that_the_members_bypass_is_not_blamed(String exempt) {
        var lines = LogCorpus.read("proxy-forbids").get("3.5/json");

        assertThat(codes(runningBehindProxy(lines, Map.of("NO_PROXY", exempt)))).isEmpty();
        assertThat(codes(runningBehindProxy(lines, Map.of("no_proxy", exempt)))).isEmpty();
        assertThat(codes(runningBehindProxy(lines, Map.of("no_proxy", exempt, "NO_PROXY", "10.0.1.1"))))
                .containsExactly("peers-behind-proxy");
    }

    @Test
    void a_member_that_takes_the_refusal_of_a_proxy_for_its_removal_keeps_its_data() {
        LogCorpus.read("proxy-forbids-http").forEach((variant, lines) -> {
            var host = starting(lines).logs(EXITED).where(one -> one.environment.put("ETCD_INITIAL_CLUSTER", FOUNDERS));
            host.scene.silent(1).silent(3);
            assertThat(codes(host)).as(variant).containsExactly("data-of-removed-member");

            host.where(one -> one.environment.put("http_proxy", PROXY));
            assertThat(codes(host)).as(variant).containsExactly("peers-behind-proxy");
        });
    }

    @ParameterizedTest
    @CsvSource({"3.4/journal, 3.4.23, 3.5", "3.5/json, 3.5.36, 3.6", "3.6/console, 3.6.17, 3.7"})
    void newer_data_is_named_by_its_release_when_no_member_answers(String variant, String installed, String needed) {
        var host = starting(LogCorpus.read("newer-data").get(variant))
                .logs(EXITED)
                .where(one -> one.installed = Version.parse(installed));
        host.scene.silent(1).silent(3);

        var finding = host.finding("data-from-newer-etcd");
        assertThat(finding.summary()).contains("its data is from etcd " + needed);
        assertThat(finding.meaning()).doesNotContain("not the cause");
        assertThat(finding.cures()).anyMatch(cure -> cure.words().contains("install etcd " + needed));
    }

    private static BrokenHost runningBehindProxy(List<LogLine> lines, Map<String, String> variables) {
        var host = starting(lines).where(one -> {
            one.activeState = "activating";
            one.subState = "start";
            one.mainPid = 77;
            one.environment.putAll(Map.of("HTTP_PROXY", PROXY, "HTTPS_PROXY", PROXY, "ETCD_INITIAL_CLUSTER", FOUNDERS));
            one.environment.putAll(variables);
        });
        host.scene.silent(1).silent(3);
        return host;
    }

    private static BrokenHost starting(List<LogLine> lines) {
        return BrokenHost.ofThree()
                .logs(STARTING)
                .logs(lines.stream().map(LogLine::text).toArray(String[]::new));
    }

    private static List<String> codes(BrokenHost host) {
        return host.findings().stream()
                .map(Finding::code)
                .map(code -> code.id())
                .toList();
    }
}
