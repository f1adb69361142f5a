package dev.quorate.runbooks.renew;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.StateDrift;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class RenewCertificatesTest {
    private static final String PKI = "/etc/kubernetes/pki";

    private final Scene scene = new SceneFactory(Flavor.ETCD, "https", "3.5.16").of(3);
    private final SortedMap<Integer, CertificateFiles> files = new TreeMap<>();
    private Optional<String> command = Optional.of("/usr/local/sbin/renew");
    private Credentials own = CertificateFiles.ofBot(200);

    RenewCertificatesTest() {
        endIn(9);
    }

    private void endIn(int days) {
        List.of(1, 2, 3).forEach(number -> files.put(number, new CertificateFiles(number, days)));
    }

    private CertificateFiles on(int number) {
        return Objects.requireNonNull(files.get(number));
    }

    /// The members have restarted since their certificates expired.
    private void tooLate() {
        endIn(-1);
        files.keySet()
                .forEach(number -> scene.silent(number, EndpointView.Silence.TLS, "its certificate has expired")
                        .host(number, host -> host.holds(41, 51, Shared.UNKNOWN)));
    }

    private void dead(int number) {
        files.remove(number);
        scene.silent(number)
                .host(number, host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up."));
    }

    private void withKubeadm() {
        command = Optional.empty();
        var words = List.of(
                "etcd",
                "--data-dir=/var/lib/etcd",
                "--cert-file=" + PKI + "/etcd/server.crt",
                "--trusted-ca-file=" + PKI + "/etcd/ca.crt");
        var mounts = new TreeMap<>(Map.of(PKI + "/etcd", PKI + "/etcd", "/var/lib/etcd", "/var/lib/etcd"));
        var pod = new Container(
                "kubelet", "etcd:3.5.16", words, new TreeMap<>(), mounts, List.of(), "spec: {}", List.of());
        var unit = new HostView.UnitFacts(
                Container.KUBELET,
                "/usr/lib/systemd/system/kubelet.service",
                "",
                "loaded",
                "active",
                "running",
                "always",
                0,
                false,
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                words,
                1001,
                "enabled",
                Optional.empty(),
                List.of(),
                Optional.of(pod));
        files.forEach((number, host) -> {
            host.name = PKI + "/etcd/server";
            host.authorityKey = Optional.of(PKI + "/etcd/ca.key");
            scene.host(number, bent -> bent.owner = Optional.of(new HostView.Unit(unit)));
        });
    }

    private ClusterState seen() {
        var hosts = new HashMap<Address, HostCertificates>();
        files.forEach((number, host) -> hosts.put(Scene.address(number), host.read(Scene.AT)));
        return scene.state().withExam(Examination.NONE.withCertificates(new ClusterCertificates(command, own, hosts)));
    }

    private Planned planned() {
        return new RenewCertificates().plan(CertificateFiles.ASK, seen());
    }

    private Plan plan() {
        return switch (planned()) {
            case Plan plan -> plan;
            case Refusal refusal -> throw new AssertionError(refusal.text());
        };
    }

    private String refusal() {
        return switch (planned()) {
            case Plan plan -> throw new AssertionError(PlanText.of(plan));
            case Refusal refusal -> refusal.text();
        };
    }

    private static List<String> startedBy(Plan plan) {
        return plan.actions(Action.Start.class)
                .map(start -> start.host().value())
                .toList();
    }

    @Test
    void kubeadm_renews_one_node_after_the_other_and_the_card_has_the_dates() {
        withKubeadm();
        var due = TestCertificate.ofMember(1, 9).signed();
        files.values()
                .forEach(host -> host.others =
                        Map.of("apiserver", due, "admin.conf", due, "front-proxy-client", CertificateFiles.CA));
        Golden.matches("renew-kubeadm", PlanText.of(plan()));
    }

    @Test
    void it_works_when_all_has_expired_and_a_host_is_dead() {
        tooLate();
        withKubeadm();
        dead(3);
        own = CertificateFiles.ofBot(-1);
        files.values().forEach(host -> host.healthy = Optional.of(false));
        Golden.matches("renew-too-late", PlanText.of(plan()));
    }

    @Test
    void one_expired_certificate_is_named_and_the_others_keep_their_date() {
        withKubeadm();
        on(1).client = Optional.of(TestCertificate.ofMember(1, -1).signed());

        assertThat(PlanText.of(plan()))
                .contains("On 10.0.1.1, healthcheck-client.crt expired on 2026-11-21, and server.crt expires on"
                        + " 2026-12-01.")
                .doesNotContain("certificates expired", "they have expired");
    }

    @Test
    void a_link_that_root_will_not_follow_is_refused_before_the_approval() {
        on(2).foreignLinks = Map.of("/etc/etcd/tls/etcd.key", "/etc/etcd/tls");
        assertThat(refusal()).contains("The link /etc/etcd/tls on 10.0.1.2", "chown -h root /etc/etcd/tls");
    }

    record Flaw(String key, Consumer<TestCertificate> change) {
        @Override
        public String toString() {
            return key;
        }
    }

    static Stream<Flaw> flaws() {
        var intermediate = new TestCertificate.Authority("intermediate", TestCertificate.key());
        return Stream.of(
                new Flaw("lacks the name etcd.example", draft -> draft.names = List.of("10.0.1.2")),
                new Flaw("lacks the name 10.0.1.2", draft -> draft.names = List.of("etcd.example")),
                new Flaw("lacks the usage clientAuth", draft -> draft.usages = List.of(KeyPurposeId.id_kp_serverAuth)),
                new Flaw("lacks the usage serverAuth", draft -> draft.usages = List.of(KeyPurposeId.id_kp_clientAuth)),
                new Flaw("lacks the key usage digitalSignature", draft -> draft.keyUsage = KeyUsage.keyEncipherment),
                new Flaw("common name node1 instead of node2", draft -> draft.name = "node1"),
                new Flaw("no later than the old", draft -> draft.until = 9),
                new Flaw("expired on", draft -> draft.until = -1),
                new Flaw("is not valid before", draft -> draft.from = 1),
                new Flaw("an unknown critical extension", draft -> draft.hasUnknownExtension = true),
                new Flaw("signed with SHA-1", draft -> draft.algorithm = "SHA1withECDSA"),
                new Flaw(
                        "could make the members distrust each other", draft -> draft.signer = TestCertificate.OTHER_CA),
                new Flaw("is not signed by any CA", draft -> draft.signer = intermediate),
                new Flaw("an intermediate CA certificate that expired", draft -> {
                    draft.signer = intermediate;
                    draft.links = List.of(intermediate.signedBy(TestCertificate.CA, -1));
                }));
    }

    @ParameterizedTest
    @MethodSource("flaws")
    void a_new_file_with_a_flaw_is_refused(Flaw flaw) {
        on(2).staged = Optional.of(TestCertificate.ofMember(2, 365).signed(flaw.change()));
        assertThat(refusal()).contains("etcd.crt.new on 10.0.1.2", flaw.key());
    }

    @Test
    void more_names_and_a_new_intermediate_under_the_same_authority_are_no_flaw() {
        var intermediate = new TestCertificate.Authority("intermediate", TestCertificate.key());
        on(2).staged = Optional.of(TestCertificate.ofMember(2, 365).signed(draft -> {
            draft.names = List.of("10.0.1.2", "*.example", "node2");
            draft.signer = intermediate;
            draft.links = List.of(intermediate.signedBy(TestCertificate.CA, 900));
        }));
        var plan = plan();
        assertThat(plan.actions(Action.InstallCertificates.class)).hasSize(3);
        assertThat(plan.actions(Action.RenewWithCommand.class).map(Action.RenewWithCommand::host))
                .containsExactly(Scene.address(1), Scene.address(3));
        assertThat(plan.remarkTexts())
                .anyMatch(remark -> remark.contains("10.0.1.2") && remark.contains("expire on 2027-11-22"));
    }

    @Test
    void a_wrong_key_and_a_peer_that_hangs_up_are_refused() {
        on(2).staged = Optional.of(TestCertificate.ofMember(2, 365).signed());
        on(2).refusedBy = List.of(Scene.peer(3));
        assertThat(refusal()).contains("etcd on 10.0.1.3", "rejects the new peer certificate of 10.0.1.2");
        on(2).stagedKeyFault = Optional.of("the key does not belong to it");
        assertThat(refusal()).contains("On 10.0.1.2, the key does not belong to it.");
    }

    @Test
    void another_authority_is_refused_even_if_every_file_trusts_it() {
        var both = new CertificateChain(List.of(
                CertificateFiles.CA.leaf(),
                TestCertificate.OTHER_CA.selfSigned(3650).leaf()));
        files.values().forEach(host -> host.authority = both);
        own = new Credentials(
                Optional.of(new Credentials.Pem("ca.pem", Optional.of(both))), own.identity(), own.user());
        on(1).staged =
                Optional.of(TestCertificate.ofMember(1, 365).signed(draft -> draft.signer = TestCertificate.OTHER_CA));
        assertThat(refusal()).contains("is signed by a different CA than the old certificate");
    }

    @Test
    void one_member_that_would_not_trust_it_is_enough() {
        on(3).authority = TestCertificate.OTHER_CA.selfSigned(3650);
        on(1).staged = Optional.of(TestCertificate.ofMember(1, 365).signed());
        assertThat(refusal()).contains("any CA in /etc/etcd/tls/ca.crt on 10.0.1.3");
    }

    @Test
    void kubeadm_does_not_sign_with_an_authority_that_was_made_anew_or_has_expired() {
        withKubeadm();
        files.values().forEach(host -> host.authority = TestCertificate.OTHER_CA.selfSigned(3650));
        assertThat(refusal())
                .contains("ca.crt on 10.0.1.1 has not signed", "could make the members distrust each other");
        files.values().forEach(host -> host.authority = TestCertificate.CA.selfSigned(-1));
        assertThat(refusal()).contains("ca.crt on 10.0.1.1 expired on 2026-11-21");
    }

    @Test
    void without_a_way_to_new_certificates_it_says_where_to_put_them() {
        command = Optional.empty();
        assertThat(refusal()).contains("`renew-command`", "/etc/etcd/tls/etcd.crt.new", "Then ask again.");
        withKubeadm();
        files.values().forEach(host -> host.authorityKey = Optional.empty());
        assertThat(refusal()).contains("ca.key is not there");
    }

    @Test
    void files_that_were_replaced_by_hand_are_only_checked() {
        command = Optional.empty();
        endIn(365);
        assertThat(plan().risk()).isEqualTo(Risk.READ_ONLY);
        on(2).current = TestCertificate.ofMember(3, 365).signed();
        assertThat(refusal()).contains("on 10.0.1.2 lacks the name 10.0.1.2");
    }

    @Test
    void only_a_member_that_does_not_see_its_file_is_restarted() {
        command = Optional.empty();
        endIn(365);
        on(2).stale = Optional.of(TestCertificate.ofMember(2, 9).signed());
        var plan = plan();
        assertThat(startedBy(plan)).containsExactly("10.0.1.2");
        assertThat(plan.steps().reversed().get(1).after())
                .isInstanceOfSatisfying(
                        CertificateCheck.Served.class,
                        check -> assertThat(check.on(seen())).isInstanceOf(Verdict.Not.class));

        dead(3);
        assertThat(refusal()).contains("10.0.1.2 needs a restart", "quorum");
    }

    @Test
    void a_host_that_was_away_gets_its_turn_alone() {
        endIn(364);
        files.put(3, new CertificateFiles(3, -1));
        scene.silent(3);
        var plan = plan();
        assertThat(plan.actions(Action.InstallCertificates.class).map(Action.InstallCertificates::host))
                .containsExactly(Scene.address(3));
        assertThat(plan.forecast().last()).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void without_a_quorum_a_member_that_systemd_gave_up_is_started_after_all_have_their_files() {
        tooLate();
        scene.host(2, Flavor::idle);
        var plan = plan();
        assertThat(startedBy(plan)).containsExactly("10.0.1.2");
        assertThat(plan.steps().stream()
                        .filter(Step::changes)
                        .toList()
                        .getLast()
                        .action())
                .isInstanceOf(Action.Start.class);
        assertThat(plan.steps().getLast().after()).isEqualTo(new DataCheck.SameData(3));
    }

    @Test
    void a_member_without_its_data_is_not_let_into_an_election() {
        tooLate();
        scene.host(2, host -> host.holds(1, 3, Shared.UNKNOWN));
        assertThat(refusal()).contains("10.0.1.2 would take part in that election", "`stop member 10.0.1.2`");

        scene.host(2, Flavor::idle);
        var plan = plan();
        assertThat(startedBy(plan)).isEmpty();
        assertThat(plan.forecast().last()).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void a_cluster_that_only_turns_the_bot_away_has_nobody_started() {
        tooLate();
        endIn(9);
        own = CertificateFiles.ofBot(-1);
        scene.host(3, Flavor::idle);
        List.of(1, 2).forEach(number -> on(number).healthy = Optional.of(true));
        var plan = plan();
        assertThat(startedBy(plan)).isEmpty();
        assertThat(plan.steps().getLast().after())
                .isEqualTo(new CertificateCheck.HealthyOnHosts(List.of(Scene.address(1), Scene.address(2))));
    }

    @Test
    void the_quorum_that_comes_back_does_not_stop_the_run() {
        var healthy = Fingerprint.of(seen());
        tooLate();
        var plan = plan();
        assertThat(StateDrift.findUnexplained(plan, 4, plan.fingerprint(), healthy))
                .isEmpty();

        scene.host(3, host -> host.machineId = "another");
        assertThat(StateDrift.findUnexplained(plan, 4, plan.fingerprint(), Fingerprint.of(seen())))
                .hasSize(1);
    }
}
