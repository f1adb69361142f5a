package dev.quorate.core.detect.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.StatusHeadline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Ports that take no new client say nothing about the quorum behind them.
final class ClosedPortsTest {
    private static Ward allSilent(Ward ward, Silence kind) {
        return ward.silent(1, kind).silent(2, kind).silent(3, kind);
    }

    private static void assertSaysNothingOfTheQuorum(Ward ward) {
        assertThat(StatusHeadline.of(ward.seen())).doesNotContain("quorum");
        assertThat(Findings.detect(ward.seen())).noneMatch(Findings::isLostQuorum);
        assertThat(RefusalCode.withoutSeenQuorum(ward.seen())).isEqualTo(RefusalCode.CLUSTER_UNREACHABLE);
    }

    @ParameterizedTest
    @EnumSource(Silence.class)
    void without_a_login_no_kind_of_silence_proves_a_lost_quorum(Silence kind) {
        var ward = allSilent(new Ward().withoutSsh(), kind);
        if (kind == Silence.DENIED) {
            assertThat(RefusalCode.withoutSeenQuorum(ward.seen())).isEqualTo(RefusalCode.CLUSTER_UNREACHABLE);
        } else {
            assertSaysNothingOfTheQuorum(ward);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "TLS", "OTHER"})
    void nor_does_a_failed_connection_to_members_that_run(Silence kind) {
        assertSaysNothingOfTheQuorum(allSilent(new Ward(), kind));
    }

    @Test
    void expired_certificates_are_an_outage_although_the_bots_own_has_expired_too() {
        var ward = allSilent(Ward.secured().withoutSsh(), Silence.TLS)
                .allShow("expired", true)
                .bot("expired", "ca");

        assertSaysNothingOfTheQuorum(ward);
        assertThat(StatusHeadline.of(ward.seen())).startsWith("prod-eu is down for new clients");
    }

    @ParameterizedTest
    @CsvSource({
        "expired, certificate-expired",
        "early, certificate-not-yet-valid",
        "foreign, certificate-wrong-authority",
        "elsewhere, certificate-wrong-names"
    })
    void a_member_that_the_bot_reaches_by_an_old_session_has_one_cause(String shown, String code) {
        var ward = Ward.secured().withoutSsh().shows(2, shown, false);

        assertThat(StatusHeadline.of(ward.seen())).contains("new clients cannot connect to 10.0.1.2:");
        assertThat(Findings.detect(ward.seen()))
                .filteredOn(Finding::matters)
                .extracting(one -> one.code().id())
                .containsExactly(code);
    }

    @Test
    void a_handshake_without_a_certificate_is_reported_without_a_login_too() {
        var failed = new Contact.Failed(Contact.Failed.Cause.NO_CERTIFICATE);
        var ward = Ward.secured().withoutSsh().port(1, failed).port(3, failed);

        assertThat(StatusHeadline.of(ward.seen()))
                .startsWith("prod-eu is down for new clients")
                .contains("2 of 3");
        assertThat(Findings.detect(ward.seen()))
                .filteredOn(one -> one.severity() == Severity.CRITICAL)
                .hasSize(2);
    }

    @Test
    void the_bots_own_expired_certificate_shuts_out_nobody_else() {
        var ward = Ward.secured().allShow("good", true).bot("expired", "ca");

        assertThat(new ClientAccess(ward.seen()).closedHosts()).isEmpty();
    }
}
