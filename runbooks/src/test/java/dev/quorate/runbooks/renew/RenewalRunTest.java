package dev.quorate.runbooks.renew;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Whole runs, on simulated hosts that have certificate files.
final class RenewalRunTest {
    private final TestBot bot = new TestBot(3);
    private final Map<Address, CertificateFiles> files = new ConcurrentHashMap<>();
    private final Map<Address, CertificateChain> kept = new ConcurrentHashMap<>();
    private volatile Consumer<TestCertificate> onThirdHost = _ -> {};

    private void open(int daysLeft) {
        List.of(1, 2, 3).forEach(number -> files.put(Scene.address(number), new CertificateFiles(number, daysLeft)));
        bot.entries = entry -> {
            var was = entry.inventory();
            var inventory = new Inventory(
                    was.name(),
                    was.endpoints(),
                    was.moreHosts(),
                    was.rooms(),
                    was.id(),
                    was.manager(),
                    Optional.of("renew"),
                    false);
            return List.of(new TestCluster(inventory, entry.etcd(), new Hosts()));
        };
        bot.dieAndReturn();
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private CertificateFiles on(Address host) {
        return Objects.requireNonNull(files.get(host));
    }

    private List<Long> daysLeft() {
        return Stream.of(1, 2, 3)
                .map(number -> Duration.between(
                                Scene.AT, on(Scene.address(number)).current.until())
                        .toDays())
                .toList();
    }

    @Test
    void a_renewal_restarts_nobody_and_ends_with_the_new_dates() throws InterruptedException {
        open(9);
        bot.runs("renew certificates");
        assertThat(bot.awaits(RunState.DONE).text()).contains("The certificates on 10.0.1.3 now expire on 2027-11-22.");
        assertThat(daysLeft()).containsExactly(365L, 365L, 365L);
        assertThat(bot.cluster.acts()).isEmpty();
    }

    @Test
    void a_certificate_of_another_authority_is_never_put_in_place_and_abort_puts_the_others_back()
            throws InterruptedException {
        open(9);
        onThirdHost = draft -> draft.signer = TestCertificate.OTHER_CA;
        bot.runs("renew certificates");
        assertThat(bot.awaits(RunState.NEEDS_PERSON).text())
                .contains("on 10.0.1.3", "could make the members distrust each other");
        assertThat(daysLeft()).containsExactly(365L, 365L, 9L);

        bot.says("bob", "abort");
        assertThat(bot.awaits(RunState.FAILED).text()).contains("All changes were undone.");
        assertThat(daysLeft()).containsExactly(9L, 9L, 9L);
        assertThat(files.values()).allMatch(host -> host.staged.isEmpty());
    }

    @Test
    void abort_puts_no_expired_certificate_back() throws InterruptedException {
        open(-1);
        onThirdHost = draft -> draft.names = List.of("10.0.1.9");
        bot.runs("renew certificates");
        bot.awaits(RunState.NEEDS_PERSON);
        bot.says("bob", "abort");
        assertThat(bot.awaits(RunState.FAILED).text()).contains("The new certificates stay on 10.0.1.1, 10.0.1.2");
        assertThat(daysLeft()).containsExactly(365L, 365L, -1L);
    }

    @Test
    void abort_keeps_new_certificates_whose_predecessors_have_expired_during_the_halt_and_says_so_before()
            throws InterruptedException {
        open(2);
        onThirdHost = draft -> draft.names = List.of("10.0.1.9");
        bot.runs("renew certificates");
        assertThat(bot.awaits(RunState.NEEDS_PERSON).text())
                .contains("A host keeps its new certificates if the old ones have expired by then.")
                .doesNotContain("It will not undo");
        bot.clock.advance(Duration.ofDays(3));

        assertThat(bot.answer("alice", "diagnose"))
                .contains(
                        "It will not undo step 3 (Put the new certificates in place on 10.0.1.1",
                        "expired on 2026-11-24");
        bot.says("bob", "abort");

        assertThat(bot.awaits(RunState.FAILED).text())
                .contains("Still in effect: step 3", "on 10.0.1.2")
                .doesNotContain("All changes were undone");
        assertThat(daysLeft()).containsExactly(365L, 365L, 2L);
    }

    @Test
    void abort_does_not_put_back_a_certificate_that_has_minutes_left() throws InterruptedException {
        open(2);
        onThirdHost = draft -> draft.names = List.of("10.0.1.9");
        bot.runs("renew certificates");
        bot.awaits(RunState.NEEDS_PERSON);
        bot.clock.advance(Duration.ofDays(2).minusMinutes(20));

        bot.says("bob", "abort");

        bot.awaits(RunState.FAILED);
        assertThat(daysLeft()).containsExactly(365L, 365L, 2L);
    }

    @Test
    void a_member_that_goes_on_showing_the_old_certificate_holds_up_the_next() throws InterruptedException {
        open(9);
        var second = on(Scene.address(2));
        second.stale = Optional.of(second.current);
        bot.runs("renew certificates");
        assertThat(bot.awaits(RunState.NEEDS_PERSON).text()).contains("10.0.1.2 needs a restart by hand");
        assertThat(daysLeft()).containsExactly(365L, 365L, 9L);

        second.stale = Optional.empty();
        bot.dieAndReturn();
        bot.says("bob", "retry");
        bot.awaits(RunState.DONE);
        assertThat(daysLeft()).containsExactly(365L, 365L, 365L);
    }

    private final class Hosts implements ForwardingHosts {
        @Override
        public HostPort hosts() {
            return bot.interceptor;
        }

        @Override
        public Optional<HostCertificates> readCertificates(
                HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
            return Optional.of(on(host.address()).read(bot.clock.now()));
        }

        @Override
        public CallOutcome execute(Action.OnHost action, Duration deadline) {
            if (!(action instanceof Action.OnCertificates change)) {
                return hosts().execute(action, deadline);
            }
            var at = action.host();
            var host = on(at);
            switch (change) {
                case Action.RenewWithCommand _, Action.RenewWithKubeadm _ -> {
                    var number = Integer.parseInt(at.value().substring("10.0.1.".length()));
                    host.staged = Optional.of(
                            TestCertificate.ofMember(number, 365).signed(number == 3 ? onThirdHost : _ -> {}));
                }
                case Action.DiscardCertificates _ -> host.staged = Optional.empty();
                case Action.InstallCertificates _ -> {
                    kept.put(at, host.current);
                    host.kept = Map.of(host.name + ".crt." + change.suffix(), Optional.of(host.current));
                    host.current = host.staged.orElseThrow();
                    host.staged = Optional.empty();
                }
                case Action.RestoreCertificates _ -> {
                    host.staged = Optional.of(host.current);
                    host.current = Objects.requireNonNull(kept.get(at));
                }
            }
            return new CallOutcome.Done(List.of());
        }
    }
}
