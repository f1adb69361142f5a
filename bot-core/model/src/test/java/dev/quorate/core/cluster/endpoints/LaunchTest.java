package dev.quorate.core.cluster.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LaunchTest {
    private static final String KEY = "--peer-key-file=/etc/kubernetes/pki/etcd/peer.key";

    @Test
    void a_unit_with_the_certificates_of_kubeadm_is_no_pod() {
        assertThat(Launch.of(List.of("etcd", "--data-dir=/data/etcd/", KEY)))
                .contains(new Launch(Launch.Kind.KUBEADM, Optional.of("/data/etcd")));
        assertThat(Launch.of(List.of("/usr/bin/etcd", KEY))).contains(new Launch(Launch.Kind.UNIT, Optional.empty()));
    }

    @Test
    void another_program_or_no_answer_tells_nothing() {
        assertThat(Launch.of(List.of("/usr/local/bin/k3s", "server"))).isEmpty();
        assertThat(Launch.of(List.of())).isEmpty();
    }

    @Test
    void a_member_cannot_put_a_command_into_the_printed_steps() {
        assertThat(Launch.of(List.of("etcd", "--data-dir", "/a;reboot")).flatMap(Launch::dataDirectory))
                .isEmpty();
    }

    @Test
    void members_share_only_what_they_agree_on() {
        var unit = new Launch(Launch.Kind.UNIT, Optional.of("/a"));

        assertThat(shared(unit, unit)).contains(unit);
        assertThat(shared(unit, new Launch(Launch.Kind.UNIT, Optional.of("/b"))))
                .contains(new Launch(Launch.Kind.UNIT, Optional.empty()));
        assertThat(shared(unit, new Launch(Launch.Kind.KUBEADM, Optional.of("/a"))))
                .isEmpty();
    }

    private static Optional<Launch> shared(Launch one, Launch two) {
        var read = Map.of(
                Scene.client(1), Vitals.NONE.withLaunch(Optional.of(one)),
                Scene.client(2), Vitals.NONE.withLaunch(Optional.of(two)));
        return Launch.sharedBy(Scene.of(3)
                .state()
                .withExam(Examination.NONE.withEndpoints(read))
                .exam()
                .endpoints()
                .values());
    }
}
