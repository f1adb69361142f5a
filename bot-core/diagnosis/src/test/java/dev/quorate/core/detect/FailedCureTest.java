package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailedCureTest {
    private static final Instant ADVISED = Scene.AT.minusSeconds(300);
    private static final Instant LATER = Scene.AT.minusSeconds(60);
    private static final String PEER = Ward.KUBEADM + "peer.crt";

    @Test
    void a_certificate_that_was_signed_again_in_vain_leads_to_the_log_and_keeps_the_old_advice_last() {
        var ward = withChangedFile(foreign().process(3, 9, Optional.empty()), LATER);
        var found = ward.findings().getFirst();

        var told = correct(ward, found, Map.of());

        assertThat(told.cures().getFirst().words())
                .startsWith("My advice of 02:06:40 UTC has not solved this. " + PEER + " on 10.0.1.3 was changed.");
        assertThat(told.commands()).containsExactly("logs 10.0.1.3");
        assertThat(told.cures()).endsWith(found.cures().getFirst());
    }

    @Test
    void the_change_that_caused_the_fault_is_no_attempt_to_cure_it() {
        var ward = withChangedFile(foreign().process(3, 9, Optional.empty()), ADVISED.minusSeconds(1));

        assertThat(correct(ward, ward.findings().getFirst(), Map.of()))
                .isEqualTo(ward.findings().getFirst());
    }

    @Test
    void a_file_that_the_advice_has_not_named_is_no_attempt() {
        var ward = withChangedFile(
                Ward.secured().file(3, Role.PEER_CA, "namesake-ca").process(3, 9, Optional.empty()), LATER);

        assertThat(correct(ward, ward.findings().getFirst(), Map.of()))
                .isEqualTo(ward.findings().getFirst());
    }

    @Test
    void an_edit_counts_for_a_stopped_member_only_once_it_was_started_again() {
        var ward = withChangedFile(foreign().silent(3, Silence.REFUSED), LATER);
        var found = Findings.detect(foreign().seen()).getFirst();

        assertThat(correct(ward, found, Map.of())).isEqualTo(found);
        assertThat(correct(ward.logs(3, 1, "Starting etcd.service..."), found, Map.of()))
                .isNotEqualTo(found);
    }

    @Test
    void after_a_plan_that_has_not_helped_the_next_cure_comes_first() {
        var ward = Ward.secured().file(2, Role.CLIENT_CA, "new-ca");
        var other = new Cure.ByHand("Look at the mounts.");
        var found = ward.findings().getFirst().curedBy(other);

        var told = correct(ward, found, Map.of("restart member 10.0.1.2", LATER));

        assertThat(told.cures().getFirst().words())
                .contains("\"restart member 10.0.1.2\" was done")
                .endsWith(other.words());
        assertThat(told.cures().getLast()).isEqualTo(found.cures().getFirst());
        assertThat(correct(ward, found, Map.of("restart member 10.0.1.3", LATER)))
                .isEqualTo(found);
    }

    @Test
    void a_member_that_is_down_after_its_repair_has_had_a_second_accident() {
        var found = Ward.secured().file(2, Role.CLIENT_CA, "new-ca").findings().getFirst();

        assertThat(correct(new Ward().silent(2, Silence.REFUSED), found, Map.of("restart member 10.0.1.2", LATER)))
                .isEqualTo(found);
    }

    private static Ward foreign() {
        return Ward.secured().file(3, Role.PEER, "foreign");
    }

    private static Ward withChangedFile(Ward ward, Instant at) {
        var times =
                new HostTimes(Optional.empty(), Optional.empty(), Map.of(PEER, new HostTimes.File(at, 1)), List.of());
        return ward.examined(3, exam -> exam.withTimeline(times).withConnections(List.of()));
    }

    private static Finding correct(Ward ward, Finding found, Map<String, Instant> done) {
        var advice = new Past.GivenAdvice(
                found.code().id(), found.subject().word(), found.cures().getFirst(), ADVISED, done);
        var seen = ward.seen();
        return new FailedCure(
                        seen.withExam(seen.exam().withPast(Past.NONE.withAdvice(Optional.of(advice)))),
                        BotCommand::typed)
                .correct(found);
    }
}
