package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.fingerprint.Fingerprint;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DriftTextTest {
    private static final Map<String, String> BEFORE = Map.of(
            "cluster", "c1",
            "member/a2", "[http://10.0.1.2:2380] voter",
            "health/a2", "healthy",
            "version/a2", "3.5.21",
            "machine/10.0.1.2", "m2",
            "boot/10.0.1.2", "b2",
            "unit/10.0.1.2", "etcd.service 8960",
            "run/10.0.1.2", "up",
            "data/10.0.1.2", "/var/lib/etcd of a2");

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        run/H=masked, data/H=unknown, unit/H=etcd.service 8797 | etcd on 10.0.1.2 was running and is now masked
        unit/H=etcd.service 8797 | the settings of etcd.service on 10.0.1.2 changed
        unit/H=nobody | the unit that runs etcd on 10.0.1.2 changed
        health/a2=down, version/a2= | 10.0.1.2 was healthy and is now down
        health/a2=down, version/a2=, run/H=not up | etcd on 10.0.1.2 was running and is now down
        version/a2=3.6.4 | etcd on 10.0.1.2 was 3.5.21 and is now 3.6.4
        member/a2=, health/a2=, version/a2= | member 10.0.1.2 was removed
        member/a4=[http://10.0.1.4:2380] learner, health/a4=down | 10.0.1.4 was added as a learner
        member/a2=[http://10.0.1.9:2380] voter | the peer URL of 10.0.1.2 is now http://10.0.1.9:2380
        cluster=no quorum, member/a2=, health/a2=, version/a2= | the quorum is lost
        cluster=c2 | the cluster id was c1 and is now c2
        alarm/a2/NOSPACE=raised, alarm/a3/NOSPACE=raised | the NOSPACE alarm was raised
        machine/H=not reached, boot/H=, unit/H=, run/H=, data/H= | 10.0.1.2 cannot be reached
        machine/H=m9, boot/H=b9 | 10.0.1.2 has a new machine id, so it was reinstalled or replaced
        data/H=/var/lib/etcd without a log | /var/lib/etcd on 10.0.1.2 no longer holds member data
        data/H=/srv/etcd of a2, boot/H=b9 | 10.0.1.2 rebooted; the data directory on 10.0.1.2 is now /srv/etcd
        """)
    void a_change_is_told_once_by_its_host_and_without_keys(String changes, String words) {
        var facts = new TreeMap<>(BEFORE);
        for (var change : changes.split(", ", -1)) {
            var parts = change.replace("/H", "/10.0.1.2").split("=", 2);
            facts.compute(parts[0], (_, _) -> parts[1].isEmpty() ? null : parts[1]);
        }
        var before = new Fingerprint(new TreeMap<>(BEFORE));

        assertThat(DriftText.of(before.differences(new Fingerprint(facts)), before))
                .isEqualTo(words);
    }

    @Test
    void hosts_that_cannot_be_reached_for_one_reason_share_a_clause() {
        var before = new Fingerprint(new TreeMap<>(Map.of("machine/a", "m1", "machine/b", "m2", "machine/c", "m3")));
        var gone = before.differences(new Fingerprint(new TreeMap<>()));

        assertThat(DriftText.of(gone, before, Map.of("a", "no route", "b", "wrong key", "c", "no route")))
                .isEqualTo("a and c cannot be reached (SSH: no route); b cannot be reached (SSH: wrong key)");
    }
}
