package dev.quorate.core.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.cluster.versions.VersionsPage;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReleaseReportTest {
    private static final Instant NOW = Instant.parse("2027-01-04T00:00:00Z");

    private static ReleaseReport report(String version) {
        return ReleaseReport.of(Version.parse(version).orElseThrow(), NOW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.37", "3.6.18", "3.7.5"})
    void the_newest_supported_releases_get_no_warning(String version) {
        assertThat(report(version).isWarning()).isFalse();
        assertThat(report(version).text()).startsWith("etcd " + version + " has every fix that I know of.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.46", "3.6.19", "3.8.0", "4.0.0"})
    void a_newer_release_is_unknown(String version) {
        assertThat(report(version).isWarning()).isTrue();
        assertThat(report(version).text()).endsWith("so its bugs are unknown.");
    }

    @Test
    void vulnerabilities_are_grouped_by_what_exposes_them() {
        assertThat(report("3.6.12"))
                .isEqualTo(new ReleaseReport(
                        "etcd 3.6.12 lacks the security fixes for CVE-2026-73500 (with TLS); CVE-2026-73499 (only with"
                                + " etcd's authentication); CVE-2026-59818 (only with a CRL and"
                                + " `--listen-client-http-urls`). etcd 3.6.12 has 3 known bugs that 3.6.18 has fixed.",
                        "Install 3.6.18 or a later 3.6."));
    }

    @Test
    void a_few_bugs_are_named_with_their_sources() {
        assertThat(report("3.6.17").text()).contains("just after a defragmentation (github.com/etcd-io/etcd/");
        assertThat(report("3.6.17").advice()).isEqualTo("Install 3.6.18 or a later 3.6.");
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.32, CVE-2026-73500, true",
        "3.5.33, CVE-2026-73500, false",
        "3.7.0, CVE-2026-73500, true",
        "3.4.45, CVE-2026-73500, true",
        "3.4.44, CVE-2026-44283, false",
        "3.6.0, CVE-2026-44283, true",
        "3.7.0, CVE-2026-44283, false"
    })
    void an_advisory_ends_with_the_fix_of_each_minor_version(String version, String cve, boolean isAffected) {
        assertThat(report(version).text().contains(cve)).isEqualTo(isAffected);
    }

    @Test
    void a_release_out_of_support_needs_the_next_minor_version() {
        assertThat(report("3.4.45").text()).contains("Support for 3.4 ended on 2026-06-01 (etcd.io/");
        assertThat(report("3.4.45").advice()).contains("`check upgrade 3.5`");
        assertThat(report("2.3.8").text()).contains("no longer supported");
    }

    @Test
    void support_ends_on_the_announced_day() {
        var newest = new Version(3, 5, 37);

        assertThat(ReleaseReport.of(newest, Instant.parse("2027-07-08T12:00:00Z"))
                        .isWarning())
                .isFalse();
        assertThat(ReleaseReport.of(newest, Instant.parse("2027-07-09T12:00:00Z"))
                        .advice())
                .startsWith("Upgrade to 3.6");
    }

    @Test
    void no_fix_is_newer_than_the_newest_known_release() {
        for (var line : KnownReleases.LINES) {
            var newest = line.newest();
            assertThat(Arrays.stream(VersionEffect.values()).flatMap(effect -> effect.next(newest).stream()))
                    .isNotEmpty()
                    .allMatch(fix -> fix.compareTo(newest) <= 0);
            assertThat(KnownReleases.ADVISORIES.stream().flatMap(advisory -> advisory.fixes().stream()))
                    .filteredOn(newest::sameMinor)
                    .allMatch(fix -> fix.compareTo(newest) <= 0);
        }
    }

    @Test
    void the_manual_has_both_tables() throws IOException {
        var page = new StringBuilder("| version | newest release on " + KnownReleases.DATE + " | end of support |\n");
        page.append("|---|---|---|\n");
        for (var line : KnownReleases.LINES) {
            var end = line.endOfSupport().map(one -> "[" + one.day() + "](https://" + one.source() + ")");
            page.append("| %s | %s | %s |\n"
                    .formatted(VersionStep.line(line.newest()), line.newest(), end.orElse("not announced")));
        }
        page.append(
                "\n| advisories up to " + KnownReleases.ADVISORIES_DATE + " | effect | fixed in |\n|---|---|---|\n");
        for (var one : KnownReleases.ADVISORIES) {
            page.append("| [%s](%s) | %s: %s | %s |\n"
                    .formatted(
                            one.cve(), one.source(), one.exposure().words(), one.effect(), Amounts.list(one.fixes())));
        }
        VersionsPage.holds("<!-- table of releases -->\n", page.toString());
    }
}
