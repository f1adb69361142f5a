package dev.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Service;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.question.UrgencyText;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.ClusterStatus.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The chat, the metric and the page, the post-mortem and a run's messages agree on what clients get.
final class AvailabilityTest {
    private static final Contact CLOSED = new Contact.Failed(Contact.Failed.Cause.NO_CERTIFICATE);

    /// What each output may say while the post-mortem records this value.
    private static final Map<Service, Outputs> EXPECTED = Map.of(
            Service.SERVING,
            new Outputs(
                    "prod-eu (is (healthy|degraded|up, (?!but writes))|has a quorum, (and at least|.*One more)).*",
                    "Now [^.]*[.]",
                    Set.of(State.HEALTHY, State.DEGRADED)),
            Service.REFUSING_WRITES,
            new Outputs(".*writes are refused.*", ".*refuse writes[.]", Set.of(State.DOWN)),
            Service.NO_NEW_CLIENTS,
            new Outputs(
                    ".*(down for new clients|new clients probably fail).*", ".*cannot connect.*", Set.of(State.DOWN)),
            Service.NO_QUORUM,
            new Outputs(".*reads and writes fail[.]", ".*reads and writes fail[.]", Set.of(State.DOWN)),
            Service.SPLIT,
            new Outputs(".*members disagree.*", ".*members disagree.*", Set.of(State.DOWN)),
            Service.UNKNOWN,
            new Outputs("I cannot see .*", "I cannot determine .*", Set.of(State.UNKNOWN)));

    private record Outputs(String headline, String ofRun, Set<State> states) {}

    static Stream<Arguments> situations() {
        var expired = silence(Ward.secured().withoutSsh(), Silence.TLS, 3).allShow("expired", true);
        return Stream.of(
                argumentSet("healthy", new Ward().seen(), Service.SERVING),
                argumentSet(
                        "one member is down",
                        silence(new Ward(), Silence.REFUSED, 1).seen(),
                        Service.SERVING),
                argumentSet(
                        "alarm",
                        Scene.of(3).alarm(Scene.id(1), Alarm.Kind.NOSPACE).state(),
                        Service.REFUSING_WRITES),
                argumentSet(
                        "two ports are closed",
                        Ward.secured().port(1, CLOSED).port(3, CLOSED).seen(),
                        Service.NO_NEW_CLIENTS),
                argumentSet("invalid certificates everywhere", expired.seen(), Service.NO_NEW_CLIENTS),
                argumentSet(
                        "running members refuse",
                        silence(new Ward(), Silence.REFUSED, 3).seen(),
                        Service.NO_NEW_CLIENTS),
                argumentSet("clients have taken all connections", withOpenFiles(874), Service.NO_NEW_CLIENTS),
                argumentSet("all members hang", withOpenFiles(30), Service.NO_QUORUM),
                argumentSet(
                        "nothing answers",
                        silence(new Ward().withoutSsh(), Silence.TIMEOUT, 3).seen(),
                        Service.UNKNOWN));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void each_situation_has_its_value_in_all_outputs(ClusterState seen, Service service) {
        assertThat(assertOutputsAgree(seen)).isEqualTo(service);
    }

    @ParameterizedTest
    @EnumSource
    void the_outputs_agree_however_many_members_are_silent_in_whatever_way(Silence kind) {
        for (var count = 1; count <= 3; count++) {
            for (var ward :
                    List.of(new Ward(), new Ward().withoutSsh(), Ward.secured().allShow("expired", true))) {
                var _ = assertOutputsAgree(silence(ward, kind, count).seen());
            }
        }
    }

    @Test
    void a_full_connection_limit_is_not_stated_as_a_lost_quorum() {
        var seen = withOpenFiles(874);

        assertThat(StatusHeadline.of(seen)).doesNotContain("quorum", "reads and writes fail");
        assertThat(Findings.detect(seen))
                .extracting(finding -> finding.code().id())
                .contains("too-many-open-files", "quorum-unknown")
                .doesNotContain("no-quorum");
    }

    private static Service assertOutputsAgree(ClusterState seen) {
        var findings = Findings.detect(seen);
        var service = IncidentAssessor.assess(IncidentTopic.MEMBERS, seen, findings, List.of())
                .service();
        var expected = Objects.requireNonNull(EXPECTED.get(service));
        var headline = StatusHeadline.of(seen, findings);
        var inventory =
                new SimulatedCluster(Scene.NAME, 3, new SettableClock(Scene.AT)).inventory(List.of("console:ops"));
        var status = new ClusterStatus(
                inventory,
                true,
                Optional.of(seen),
                headline,
                new Advice(findings, Optional.empty(), Optional.empty()),
                Past.NONE,
                Optional.empty(),
                Map.of());
        assertThat(headline).as("%s", service).matches(expected.headline());
        assertThat(HealthText.describeNow(seen)).as(headline).matches(expected.ofRun());
        assertThat(status.state()).as(headline).isIn(expected.states());
        if (service != Service.SERVING) {
            assertThat(new UrgencyText(seen, findings).rows())
                    .noneMatch(row -> row.text().startsWith("Reads and writes work"));
        }
        return service;
    }

    private static Ward silence(Ward ward, Silence kind, int count) {
        for (var number = 1; number <= count; number++) {
            ward.silent(number, kind);
        }
        return ward;
    }

    /// Every etcd runs with a limit of 1,024 descriptors, and lets the bot's request time out.
    private static ClusterState withOpenFiles(long open) {
        var seen = silence(new Ward(), Silence.TIMEOUT, 3).seen();
        var process = new HostExam.EtcdProcess(
                7, HostExam.EtcdProcess.State.RUNNING, Scene.AT, 1L << 20, open, 1024, Optional.empty(), 0);
        var exam = seen.exam();
        for (var host : seen.hosts()) {
            exam = exam.withHost(host.address(), HostExam.ofLog(List.of()).withProcess(Optional.of(process)));
        }
        return seen.withExam(exam);
    }
}
