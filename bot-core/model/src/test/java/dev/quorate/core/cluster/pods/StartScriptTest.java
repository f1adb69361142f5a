package dev.quorate.core.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StartScriptTest {
    private static final Instant START = Instant.parse("2027-01-01T03:00:00Z");
    private static final String SCRIPT = "etcd 03:00:01.00 INFO  ==> Starting etcd in background";
    private static final String HANDOVER = "etcd 03:01:10.00 INFO  ==> ** Starting etcd **";
    private static final String ETCD = "{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}";
    private static final String ETCDCTL = "{\"level\":\"warn\",\"caller\":\"v3/retry_interceptor.go:68\"}";

    @Test
    void the_script_has_ended_when_it_says_so_or_etcd_logs() {
        assertThat(script(false, SCRIPT).hasHandedOver()).isFalse();
        assertThat(script(false, SCRIPT, ETCDCTL).hasHandedOver()).isFalse();
        assertThat(script(false, "etcd INFO ==> ** Starting etcd setup **").hasHandedOver())
                .isFalse();
        assertThat(script(false, SCRIPT, HANDOVER).hasHandedOver()).isTrue();
        assertThat(script(false, SCRIPT, ETCD).hasHandedOver()).isTrue();
    }

    @Test
    void a_warning_of_etcdctl_about_its_variables_is_no_line_of_etcd() {
        var warning = "{\"level\":\"warn\",\"environment-variable\":\"ETCDCTL_API=3\"}";

        assertThat(script(false, SCRIPT, warning).hasHandedOver()).isFalse();
    }

    @Test
    void a_verbose_script_shows_the_lines_of_its_trial_start() {
        assertThat(script(true, SCRIPT, ETCD).hasHandedOver()).isFalse();
        assertThat(script(true, SCRIPT, ETCD, HANDOVER, ETCD).hasHandedOver()).isTrue();
        assertThat(script(true, ETCD, ETCD).hasHandedOver()).isTrue();
    }

    @Test
    void the_lines_of_the_run_before_do_not_count() {
        var old = LogLine.ofEtcd(START.minusSeconds(5), ETCD);

        assertThat(new StartScript(script(false).pod(), List.of(old)).hasHandedOver())
                .isFalse();
    }

    private static StartScript script(boolean isVerbose, String... lines) {
        var template = new PodTemplate(
                "etcd",
                "bitnami/etcd",
                List.of(),
                new TreeMap<>(Map.of("BITNAMI_DEBUG", Boolean.toString(isVerbose))),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                PodStorage.UNKNOWN_PLACE);
        var like = ((HostView.Pod) ScenePod.of("uid", "etcd", new PodFacts.Running(START), ScenePod.NO_REPAIR)
                        .orElseThrow())
                .facts();
        var pod = new PodFacts(
                like.name(),
                like.ordinal(),
                like.set(),
                template,
                like.status(),
                like.claim(),
                List.of(),
                List.of(),
                ScenePod.NO_REPAIR,
                Optional.empty(),
                List.of());
        return new StartScript(
                pod,
                Stream.of(lines)
                        .map(line -> LogLine.ofEtcd(START.plusSeconds(1), line))
                        .toList());
    }
}
