package dev.quorate.core.detect.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.Questions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The list of certificates, and the question that shows it.
final class CertificateExpiryTest {
    @Test
    void each_port_each_authority_and_the_bot_are_listed_and_the_first_to_end_leads() {
        var all = CertificateExpiry.listAll(
                Ward.secured().file(2, Role.PEER, "expiring").seen());

        assertThat(all).hasSize(3 * 4 + 2).isSortedAccordingTo(Comparator.comparing(CertificateExpiry::notAfter));
        assertThat(all.getFirst())
                .isEqualTo(new CertificateExpiry(
                        CertificateExpiry.Kind.PEER_PORT,
                        new Subject.Host(Scene.address(2)),
                        Ward.KUBEADM + "peer.crt",
                        Ward.chain("expiring").from(),
                        Ward.chain("expiring").until()));
    }

    @Test
    void without_a_login_the_ports_tell_and_one_that_did_not_is_named() {
        var report = answer(Ward.secured().withoutSsh().showsPeers(1, "good").showsPeers(2, "expiring"));

        assertThat(report.text())
                .containsPattern("^The next certificate of prod-eu that I can read expires in \\d\\d? days")
                .containsPattern("10.0.1.2  peer port +\\d\\d? days")
                .containsPattern("bot +CA .* /etc/quorate/ca.pem")
                .containsPattern("bot +bot .* /etc/quorate/bot.pem")
                .contains("I could not read the certificate of the peer port on 10.0.1.3.");
        assertThat(report.findings()).extracting(found -> found.code().id()).containsExactly("certificate-expiring");
    }

    @Test
    void a_port_that_shows_another_certificate_than_its_file_is_listed_with_both() {
        var report = answer(Ward.secured().shows(1, "expired", false));

        assertThat(report.text())
                .startsWith("A certificate of prod-eu has expired.")
                .containsPattern("10.0.1.1  client port +EXPIRED")
                .containsPattern("members +client port +\\d+ days");
    }

    @Test
    void an_intermediate_is_an_authority_too() {
        assertThat(CertificateExpiry.listAll(
                        Ward.secured().file(2, Role.PEER, "indirect").seen()))
                .filteredOn(one -> one.what() == CertificateExpiry.Kind.AUTHORITY
                        && one.name().startsWith("CN="))
                .extracting(CertificateExpiry::notAfter)
                .containsExactly(Ward.chain("indirect").each().get(1).until());
    }

    @Test
    void of_a_bundle_the_authority_counts_that_has_signed() {
        var bundle = new CertificateChain(
                List.of(Ward.chain("new-ca").leaf(), Ward.chain("ca").leaf()));

        assertThat(bundle.reliedOnBy(List.of(Ward.chain("good")))).isEqualTo(Ward.chain("ca"));
    }

    @Test
    void a_cluster_without_tls_says_so() {
        assertThat(answer(new Ward()).text()).isEqualTo("prod-eu uses no TLS.");
    }

    private static Report answer(Ward ward) {
        return Questions.all().stream()
                .filter(question -> question.phrase().head().equals("certificates"))
                .findFirst()
                .orElseThrow()
                .answer(Optional.empty(), ward.seen(), Planner.NONE);
    }
}
