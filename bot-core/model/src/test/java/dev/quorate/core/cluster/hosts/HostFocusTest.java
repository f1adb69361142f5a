package dev.quorate.core.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import org.junit.jupiter.api.Test;

final class HostFocusTest {

    @Test
    void a_path_with_a_space_stays_one_word_of_the_printed_command() {
        var focus = new HostFocus(new Address("10.0.1.1"), "etcd.service", "/my data", "/wal/etcd");

        assertThat(focus.moveAside("old"))
                .isEqualTo("mv -nT '/my data/member' '/my data/member.old'; mv -nT /wal/etcd /wal/etcd.old");
    }
}
