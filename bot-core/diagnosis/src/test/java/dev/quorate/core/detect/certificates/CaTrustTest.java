package dev.quorate.core.detect.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stages of replacing a CA, in the right order and in wrong ones. `new-ca` stands for that CA and for a
/// certificate that it has signed.
final class CaTrustTest {
    @Test
    void members_that_have_not_read_a_playbooks_new_ca_get_one_cure_and_no_new_certificate() {
        var found = mattering(replaceEverywhere(running(), Role.values()).silent(1, Silence.TIMEOUT));

        assertThat(found).extracting(one -> one.code().id()).containsOnly("certificate-ca-not-read");
        assertThat(found)
                .extracting(Finding::cures)
                .containsOnly(found.getFirst().cures());
        assertThat(found.getFirst().evidence())
                .extracting(Clue::text)
                .singleElement()
                .asString()
                .contains("10.0.1.1, 10.0.1.2 and 10.0.1.3: The certificate is from CN=new-ca", "(not read by etcd)");
        assertThat(found.getFirst().cures())
                .extracting(Cure::words)
                .satisfiesExactly(
                        keeping -> assertThat(keeping).contains("To keep the quorum", "add the old CA"),
                        stopping -> assertThat(stopping).contains("no quorum until a majority has restarted"));
    }

    @Test
    void no_plan_restarts_a_member_that_the_others_would_not_take_back() {
        var ward = replaceEverywhere(running(), Role.values());

        assertThat(mattering(ward.allShow("new-ca", false)))
                .isNotEmpty()
                .flatMap(Finding::commands)
                .isEmpty();
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .isPresent();
    }

    @Test
    void a_ca_that_was_only_added_is_read_one_member_at_a_time() {
        var ward = running();
        for (var number = 1; number <= 3; number++) {
            ward.file(number, Role.PEER_CA, "both-cas");
        }

        assertThat(mattering(ward)).isEmpty();
        assertThat(ward.findings()).flatMap(Finding::commands).contains("restart member 10.0.1.2");
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .isEmpty();
    }

    @Test
    void ca_files_that_have_signed_nobody_are_corrected_before_any_restart() {
        var ward = replaceEverywhere(running(), Role.PEER_CA);

        assertThat(ward.findings()).hasSize(3).allSatisfy(found -> {
            assertThat(found.code()).isEqualTo(CaTrustDetector.WRONG_CA);
            assertThat(found.cures())
                    .singleElement()
                    .extracting(Cure::words)
                    .asString()
                    .contains("both the old and the new CA");
        });
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .isPresent();
    }

    @Test
    void one_ca_file_that_a_playbook_has_missed_is_named_and_blocks_restarts() {
        var ward = running()
                .file(1, Role.PEER_CA, "both-cas")
                .file(2, Role.PEER_CA, "both-cas")
                .file(1, Role.PEER, "new-ca");

        assertThat(ward.only("certificate-wrong-authority 10.0.1.3").summary())
                .endsWith("lacks the CA that has signed the certificate of 10.0.1.1.");
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(1), ward.seen()))
                .isPresent();
    }

    @Test
    void an_unread_ca_is_no_fault_while_nobody_is_seen_to_fail() {
        assertThat(mattering(replaceEverywhere(running(), Role.PEER, Role.PEER_CA)))
                .isEmpty();
    }

    @Test
    void a_ca_that_is_newer_than_a_certificate_which_it_signs_has_kept_its_key() {
        var written = new HostTimes.File(Scene.AT.minus(Duration.ofDays(30)), 1);
        var times = new HostTimes(
                Optional.empty(), Optional.empty(), Map.of(Ward.KUBEADM + "peer.crt", written), List.of());
        var ward = replaceEverywhere(running(), Role.PEER, Role.PEER_CA)
                .examined(2, exam -> exam.withTimeline(times).withConnections(List.of()));

        assertThat(BlockingFindings.findRestartBlocker(Scene.address(2), ward.seen()))
                .isEmpty();
        assertThat(BlockingFindings.findRestartBlocker(Scene.address(3), ward.seen()))
                .isPresent();
    }

    @Test
    void a_rejection_from_before_the_certificate_was_mended_proves_nothing() {
        var mended = new HostTimes.File(Scene.AT.minusSeconds(10), 1);
        var times = new HostTimes(
                Optional.empty(),
                Optional.empty(),
                Map.of(Ward.KUBEADM + "peer_ca.crt", mended, Ward.KUBEADM + "peer.crt", mended),
                List.of());
        var ward = running()
                .silent(2, Silence.TIMEOUT)
                .examined(1, exam -> exam.withTimeline(times).withConnections(List.of()))
                .logs(
                        1,
                        1,
                        "rejected connection from \"10.0.1.2:4711\" (error \"certificate signed by unknown"
                                + " authority\")");

        assertThat(ward.found()).noneMatch(found -> found.startsWith("certificate-"));
    }

    @Test
    void an_open_connection_does_not_prove_that_a_member_fits_the_bots_ca() {
        var ward = Ward.secured().withoutSsh().allShow("foreign", false);

        assertThat(mattering(ward)).extracting(one -> one.code().id()).containsExactly("bot-ca-does-not-fit");
    }

    private static Ward running() {
        return Ward.secured()
                .process(1, 9, Optional.empty())
                .process(2, 9, Optional.empty())
                .process(3, 9, Optional.empty());
    }

    private static Ward replaceEverywhere(Ward ward, Role... roles) {
        for (var number = 1; number <= 3; number++) {
            for (var role : roles) {
                ward.file(number, role, "new-ca");
            }
        }
        return ward;
    }

    private static List<Finding> mattering(Ward ward) {
        return Findings.detect(ward.seen()).stream().filter(Finding::matters).toList();
    }
}
