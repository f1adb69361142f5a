package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.finding.Layer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Certificates, and whatever else keeps the bot from a cluster.
final class AccessCausesTest {

    @Test
    void right_certificates_have_no_finding_also_through_an_intermediate() {
        assertThat(Ward.secured().found()).isEmpty();
        assertThat(Ward.secured().file(2, Role.PEER, "indirect").found()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.2, true",
        "10.0.1.4, false",
        "fd00:0:0::1, true",
        "A.etcd.example, true",
        "a.b.etcd.example, false"
    })
    void names_match_as_in_tls(String host, boolean matches) {
        assertThat(Ward.chain("good").isFor(host)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        expired     | bot-certificate-expired       | expired on 2026-11-20
        early       | bot-certificate-not-yet-valid | not valid before 2026-11-23
        foreign     | bot-certificate-refused       | another CA, also named CN=etcd-ca
        new-ca      | bot-certificate-refused       | another CA, CN=new-ca
        server-only | bot-certificate-refused       | lacks the extended key usage clientAuth
        """)
    void the_bots_own_certificate_is_named_and_no_recovery_is_advised(String certificate, String code, String words) {
        var ward = Ward.secured().allSilent(Silence.TLS).allShow("good", true).bot(certificate, "ca");

        assertThat(ward.only(code + " bot").summary()).contains("/etc/quorate/bot.pem", words);
        assertThat(Findings.detect(ward.seen())).hasSize(1);
    }

    @Test
    void a_ca_that_fits_no_member_is_the_bots_and_one_that_fits_the_others_is_the_members() {
        Ward.secured().allSilent(Silence.TLS).bot("good", "namesake-ca").only("bot-ca-does-not-fit bot");
        Ward.secured()
                .withoutSsh()
                .silent(2, Silence.TLS)
                .shows(2, "foreign", false)
                .only("certificate-wrong-authority 10.0.1.2");
    }

    @Test
    void one_member_that_refuses_the_bot_is_at_fault_itself() {
        Ward.secured().silent(3, Silence.TLS).shows(3, "good", true).only("certificate-wrong-authority 10.0.1.3");
    }

    @Test
    void expired_certificates_get_the_plan() {
        var found = Ward.secured()
                .silent(2, Silence.TIMEOUT)
                .port(2, new Contact.Open())
                .file(2, Role.SERVER, "expired")
                .file(2, Role.PEER, "expired")
                .file(2, Role.API_SERVER_CLIENT, "expired")
                .only("certificate-expired 10.0.1.2");

        assertThat(found.summary()).contains(Ward.KUBEADM + "peer.crt", "2026-11-20");
        assertThat(Ward.lines(found)).containsExactly("renew certificates");
    }

    @Test
    void the_plan_comes_before_the_bots_own_certificate_only_if_the_members_have_expired_too() {
        var ward = Ward.secured().allSilent(Silence.TLS).allShow("good", true).bot("expired", "ca");
        assertThat(Ward.lines(Findings.detect(ward.seen()).getFirst()))
                .singleElement()
                .asString()
                .contains("-x509toreq");

        List.of(1, 2, 3).forEach(number -> ward.file(number, Role.PEER, "expired"));
        assertThat(Ward.lines(Findings.detect(ward.seen()).getFirst())).containsExactly("renew certificates");
    }

    @Test
    void no_renewal_cures_an_authority_that_has_expired() {
        assertThat(BlockingFindings.findRenewalBlocker(
                        Ward.secured().file(2, Role.PEER, "expired").seen()))
                .isEmpty();
        assertThat(BlockingFindings.findRenewalBlocker(
                        Ward.secured().file(2, Role.PEER_CA, "expired").seen()))
                .hasValueSatisfying(
                        found -> assertThat(found.cures().getFirst().words()).contains("with its own key"));
    }

    @Test
    void a_ca_file_that_was_replaced_stops_a_renewal_and_one_that_has_gained_a_second_ca_does_not() {
        assertThat(BlockingFindings.findRenewalBlocker(
                        Ward.secured().file(2, Role.CLIENT_CA, "new-ca").seen()))
                .hasValueSatisfying(
                        found -> assertThat(found.meaning()).contains("could make the members distrust each other"));
        assertThat(BlockingFindings.findRenewalBlocker(
                        Ward.secured().file(2, Role.CLIENT_CA, "both-cas").seen()))
                .isEmpty();
    }

    @Test
    void a_file_that_serves_both_ports_is_named_once() {
        Ward.secured().silent(2, Silence.TLS).oneFile(2, "elsewhere").only("certificate-wrong-names 10.0.1.2");
        assertThat(Ward.secured()
                        .silent(2, Silence.TLS)
                        .oneFile(2, "expired")
                        .only("certificate-expired 10.0.1.2")
                        .summary())
                .contains("the certificate " + Ward.KUBEADM + "peer.crt expired");
    }

    @Test
    void an_expiry_that_open_connections_hide_warns_against_a_restart() {
        assertThat(Ward.secured()
                        .file(1, Role.PEER, "expired")
                        .only("certificate-expired 10.0.1.1")
                        .meaning())
                .contains("Do not restart");
    }

    @ParameterizedTest
    @CsvSource({
        "PEER, early, certificate-not-yet-valid",
        "PEER, expiring, certificate-expiring",
        "PEER, elsewhere, certificate-wrong-names",
        "PEER, foreign, certificate-wrong-authority",
        "PEER, server-only, certificate-lacks-usage",
        "PEER_CA, namesake-ca, certificate-wrong-authority"
    })
    void a_bad_file_is_named_on_its_host_alone(Role role, String certificate, String code) {
        assertThat(Ward.secured()
                        .file(3, role, certificate)
                        .only(code + " 10.0.1.3")
                        .summary())
                .contains(Ward.KUBEADM + role.name().toLowerCase(Locale.ROOT) + ".crt");
    }

    @ParameterizedTest
    @CsvSource({"expired, certificate-expired", "early, certificate-not-yet-valid", "elsewhere, certificate-wrong-names"
    })
    void the_ports_tell_without_ssh(String certificate, String code) {
        Ward.secured()
                .withoutSsh()
                .silent(2, Silence.TLS)
                .shows(2, certificate, false)
                .only(code + " 10.0.1.2");
        Ward.secured().withoutSsh().showsPeers(2, certificate).only(code + " 10.0.1.2");
    }

    @Test
    void a_refusal_that_no_file_explains_is_told_from_the_logs_of_both_sides() {
        var ward = Ward.secured()
                .silent(2, Silence.TIMEOUT)
                .port(2, new Contact.Open())
                .logs(
                        2,
                        1,
                        "rejected connection from \"10.0.1.254:4711\" (error \"remote error: tls: bad certificate\")")
                .logs(
                        1,
                        1,
                        "rejected connection from \"10.0.1.2:4711\" (error \"client certificate authentication"
                                + " failed\")");
        assertThat(ward.found()).isEmpty();

        var found = ward.logs(2, 1, "health check for peer 1 could not connect: remote error: tls: bad certificate")
                .only("certificate-refused 10.0.1.2");
        assertThat(found.evidence().getFirst().text()).contains("authentication failed");
        assertThat(ward.silent(2, Silence.TLS).found())
                .as("it may serve, unseen by the bot")
                .isEmpty();
    }

    @Test
    void files_that_the_running_etcd_has_not_read_call_for_a_restart() {
        var authority = Ward.secured().file(2, Role.CLIENT_CA, "new-ca").only("certificate-not-reloaded 10.0.1.2");
        assertThat(authority.commands()).containsExactly("restart member 10.0.1.2");

        Ward.secured().silent(2, Silence.TLS).shows(2, "expired", false).only("certificate-not-reloaded 10.0.1.2");
    }

    @Test
    void the_bot_warns_of_its_own_expiry_and_the_cluster_stays_healthy() {
        assertThat(Ward.secured()
                        .bot("expiring", "ca")
                        .only("certificate-expiring bot")
                        .matters())
                .isFalse();
    }

    @Test
    void a_denial_names_the_password_or_the_role() {
        assertThat(Ward.secured()
                        .denies(Vitals.Denial.WRONG_PASSWORD)
                        .only("bot-login-refused bot")
                        .summary())
                .contains("quorate");
        assertThat(Ward.lines(Ward.secured().denies(Vitals.Denial.NOT_ROOT).only("bot-lacks-role bot")))
                .containsExactly("etcdctl --user=root user grant-role quorate root");
    }

    @Test
    void a_denied_certificate_may_name_no_user_at_all() {
        var found = Ward.secured().withoutLogin().denies(Vitals.Denial.NOT_ROOT).only("bot-lacks-role bot");

        assertThat(found.summary()).contains("common name of my certificate", "is no user of etcd");
    }

    @Test
    void a_denial_whose_reason_came_too_late_is_still_the_bots_trouble() {
        var ward = Ward.secured().silent(2, Silence.DENIED).logs(2, 1, "remote error: tls: bad certificate");

        ward.only("bot-login-refused bot");
    }

    @Test
    void a_wrong_scheme_is_found_both_ways() {
        assertThat(new Ward()
                        .allSilent(Silence.OTHER)
                        .allShow("good", false)
                        .only("bot-wrong-scheme bot")
                        .summary())
                .contains("uses https");
        assertThat(Ward.secured()
                        .allSilent(Silence.TLS)
                        .allPorts(new Contact.Plain())
                        .only("bot-wrong-scheme bot")
                        .summary())
                .contains("uses http ");
    }

    @Test
    void a_name_that_does_not_resolve_is_named() {
        var ward = new Ward().withoutSsh().allSilent(Silence.OTHER).allPorts(new Contact.Unresolved("etcd.example"));

        assertThat(Ward.lines(ward.only("bot-cannot-resolve bot"))).containsExactly("getent hosts etcd.example");
    }

    @Test
    void total_silence_may_be_the_bots_network_and_a_refusal_may_not() {
        new Ward().withoutSsh().allSilent(Silence.TIMEOUT).only("bot-reaches-nothing bot");
        assertThat(new Ward()
                        .withoutSsh()
                        .allSilent(Silence.REFUSED)
                        .allPorts(new Contact.Refused())
                        .found())
                .isEmpty();
    }

    @Test
    void a_closed_client_port_is_told_from_a_member_that_hangs() {
        new Ward()
                .allSilent(Silence.TIMEOUT)
                .allPorts(new Contact.Unreachable())
                .only("bot-blocked-from-client-port bot");
        assertThat(new Ward()
                        .allSilent(Silence.TIMEOUT)
                        .allPorts(new Contact.Open())
                        .findings())
                .noneMatch(found -> found.layer() == Layer.BOT);
    }

    @Test
    void a_refusing_port_is_the_bots_trouble_only_if_the_peers_are_in_contact() {
        var ward = refusingSecond().withoutSsh();
        var contact = Metric.ACTIVE_PEERS.word() + "{Local=\"" + Scene.id(1) + "\",Remote=\"" + Scene.id(2) + "\"}";

        assertThat(ward.goes(1, contact, 0, 0).found()).isEmpty();
        ward.goes(1, contact, 1, 1).only("bot-blocked-from-client-port 10.0.1.2");

        var stopping = refusingSecond().goes(1, contact, 1, 1);
        stopping.scene.host(2, host -> host.activeState = "deactivating");
        assertThat(stopping.findings()).noneMatch(found -> found.layer() == Layer.BOT);
    }

    @Test
    void a_member_that_restarts_during_the_diagnosis_is_behind_no_firewall() {
        var ward = refusingSecond().withoutSsh();
        var contact = Metric.ACTIVE_PEERS.word() + "{Local=\"" + Scene.id(1) + "\",Remote=\"" + Scene.id(2) + "\"}";

        assertThat(ward.goes(1, contact, 0, 1).found())
                .as("it is back for the second sample")
                .isEmpty();
        assertThat(ward.goes(1, contact, 1, 1).port(2, new Contact.Open()).found())
                .as("it was stopping, and is back")
                .isEmpty();
        assertThat(ward.port(2, new Contact.Refused()).atFirstSight().found())
                .as("it may be stopping")
                .isEmpty();
    }

    @Test
    void a_refusal_from_before_the_start_of_etcd_shows_no_firewall() {
        var contact = Metric.ACTIVE_PEERS.word() + "{Local=\"" + Scene.id(1) + "\",Remote=\"" + Scene.id(2) + "\"}";
        var ward = refusingSecond().goes(1, contact, 1, 1);

        ward.examined(2, exam -> exam.withProcess(Optional.of(processSince(Scene.AT.minusSeconds(60)))))
                .only("bot-blocked-from-client-port 10.0.1.2");
        assertThat(ward.examined(2, exam -> exam.withProcess(Optional.of(processSince(Scene.AT.plusSeconds(2)))))
                        .findings())
                .noneMatch(found -> found.layer() == Layer.BOT);
    }

    private static HostExam.EtcdProcess processSince(Instant started) {
        return new HostExam.EtcdProcess(
                1, HostExam.EtcdProcess.State.RUNNING, started, 1L << 20, 10, 1024, Optional.empty(), 0);
    }

    /// The second member refuses the bot. The first is in contact with the third.
    private static Ward refusingSecond() {
        var contact = Metric.ACTIVE_PEERS.word() + "{Local=\"" + Scene.id(1) + "\",Remote=\"" + Scene.id(3) + "\"}";
        return new Ward()
                .silent(2, Silence.REFUSED)
                .port(2, new Contact.Refused())
                .goes(1, contact, 1, 1);
    }
}
