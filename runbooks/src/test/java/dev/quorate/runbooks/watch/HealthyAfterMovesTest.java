package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A healthy cluster, beside which its former hosts look ill.
@Tag("slow")
final class HealthyAfterMovesTest {
    @AutoClose
    private final UneditedBot site = new UneditedBot();

    @Test
    void all_members_have_moved_while_the_bot_was_down() throws InterruptedException {
        var _ = site.watch();
        site.changeUnseen(
                "move member 10.0.1.1 to 10.0.1.4",
                "move member 10.0.1.2 to 10.0.1.5",
                "move member 10.0.1.3 to 10.0.1.6");
        List.of(1, 2, 3).forEach(site.cluster::powerOff);
        site.start();

        assertThat(site.watch()).isEmpty();
        assertThat(site.ask("diagnose"))
                .startsWith("prod-eu is healthy: 3 of 3")
                .doesNotContain("Most members");
        assertThat(site.ask("clusters")).doesNotContain("10.0.1.1");
    }

    @Test
    void a_retired_host_comes_and_goes() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        site.cluster.powerOff(3);
        assertThat(site.watch()).isEmpty();
        site.cluster.powerOn(3);
        site.machines.runPlaybook(3);
        assertThat(site.watch()).isEmpty();
        site.machines.cutOff(3);

        assertThat(site.watch()).isEmpty();
        assertThat(site.ask("diagnose")).contains("is healthy").doesNotContain("10.0.1.3");
    }

    /// Another team has the old machine now, and its etcd refuses the bot.
    @Test
    void a_retired_host_that_refuses_the_bot_keeps_no_new_member_from_being_known() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        site.bot.interceptor.denies = view -> view.endpoint().host().equals("10.0.1.3");
        site.machines.deleteLock(3);
        site.machines.foundAlone(3, 5);
        assertThat(site.watch()).isEmpty();

        var _ = site.runs("move member 10.0.1.1 to 10.0.1.5");
        var _ = site.runs("move member 10.0.1.2 to 10.0.1.6");
        assertThat(site.watch()).isEmpty();

        assertThat(site.ask("clusters")).contains("10.0.1.4", "10.0.1.5", "10.0.1.6");
    }
}
