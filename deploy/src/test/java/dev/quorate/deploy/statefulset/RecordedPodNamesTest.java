package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Plan;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What people read about the recorded pods has their own names.
@Tag("programs")
class RecordedPodNamesTest {
    private static final Pattern LONG_NAME = Pattern.compile("(?<!://)etcd-\\d\\.etcd");

    private final PodNameShortener shortener = new PodNameShortener(
            PodNames.of(Stream.of(ScriptedEtcd.endpointOf("etcd-0").address())));

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "damaged", "removed", "lost-node", "liveness", "image", "stuck-rollout"})
    void only_log_lines_urls_and_subjects_have_a_dns_name(String fault) {
        for (var question : Stream.of("diagnose", "health", "members").toList()) {
            var whole = new RecordedCluster(fault).ask(question, Optional.empty());
            var report = shortener.shorten(whole);

            assertThat(report.rows())
                    .filteredOn(row -> row.style() != Report.Style.QUOTE)
                    .noneMatch(row -> LONG_NAME.matcher(row.text()).find());
            assertThat(report.findings().stream().map(Finding::summary)).noneMatch(LONG_NAME.asPredicate());
            assertThat(report.rows())
                    .containsAll(whole.rows().stream()
                            .filter(row -> row.style() == Report.Style.QUOTE)
                            .toList());
            assertThat(report.findings().stream().map(Finding::subject))
                    .isEqualTo(whole.findings().stream().map(Finding::subject).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "damaged", "removed"})
    void the_button_works_as_it_is_shown(String fault) {
        var cluster = new RecordedCluster(fault).allowRepairs();
        var buttons =
                shortener.shorten(cluster.ask("diagnose", Optional.empty())).buttons();

        assertThat(buttons).containsExactly("replace member etcd-1");
        assertThat(cluster.plan(buttons.getFirst())).isInstanceOf(Plan.class);
    }

    @Test
    void a_name_that_does_not_resolve_is_spelled_out() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.loseNames();

        assertThat(shortener.shorten(cluster.ask("diagnose", Optional.empty())).text())
                .contains("I cannot resolve \"etcd-0.etcd\"");
    }
}
