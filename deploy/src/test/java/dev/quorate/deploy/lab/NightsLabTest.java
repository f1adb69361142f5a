package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A fixed random night on hosts, through the command that people type.
@Tag("lab")
@Tag("nights")
final class NightsLabTest {
    @Test
    void a_night_on_hosts_loses_nothing() throws InterruptedException {
        var script = Lab.checkout().resolve("deploy/testbed/nights").toString();
        var ended = Program.run(Map.of(), Await.DEADLINE.multipliedBy(5), script, "--nights", "1", "--seed", "3");
        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(ended.text()).contains("fault: ", "1 of 1 nights lose nothing");
    }
}
