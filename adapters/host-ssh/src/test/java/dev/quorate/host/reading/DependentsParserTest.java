package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.DependentUnits.Unit;
import org.junit.jupiter.api.Test;

class DependentsParserTest {
    private static final String SHOWN = """
        Id=etcd.service
        RequiredBy=waits.service "set\\\\x2dup.service" backup.service
        BoundBy=bound.service
        ConsistsOf=off.service

        Id=waits.service
        ActiveState=inactive
        Job=41

        Type=oneshot
        Id=set\\x2dup.service
        ActiveState=active

        Id=backup.service
        TriggeredBy=backup.timer
        ActiveState=active

        Id=off.service
        ActiveState=inactive
        Job=

        Id=bound.service
        ConsistsOf=top.target etcd.service
        ActiveState=active

        Id=top.target
        ActiveState=active
        """;

    @Test
    void it_follows_the_dependencies_and_repeats_no_job() {
        var read = DependentsParser.parse(SHOWN);

        assertThat(read.complete()).isTrue();
        assertThat(read.listNames(Unit::bound)).containsExactly("bound.service", "top.target");
        assertThat(read.listNames(Unit::needsRestartAfterEtcd))
                .containsExactly("bound.service", "top.target", "waits.service");
        assertThat(read.listEtcdStarters())
                .containsExactly("backup.service", "bound.service", "set\\x2dup.service", "waits.service");
    }

    @Test
    void a_unit_that_was_not_read_makes_the_list_incomplete() {
        assertThat(DependentsParser.parse("").complete()).isFalse();
        assertThat(DependentsParser.parse(SHOWN.replace("top.target", "*.target"))
                        .complete())
                .isFalse();
    }
}
