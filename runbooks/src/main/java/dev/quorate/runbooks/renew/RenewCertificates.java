package dev.quorate.runbooks.renew;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.CertificateValidator;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.recover.ClusterWithoutQuorum;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Renews the certificates of etcd on each host that answers. It needs neither a quorum nor etcd's API.
public final class RenewCertificates extends BuiltInRunbook {
    public RenewCertificates() {
        super("renew-certificates", "renew certificates", "renew them, host by host");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.CERTIFICATES, Detail.ELECTION, Detail.RENEWAL, Detail.RENEWAL_PORTS);
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return Remedy.of(PodWork.EDIT_CHART.advise(
                "Save a snapshot first. Then renew the certificates in their Secret, or through your chart."
                        + " Keep the same CA."));
    }

    @Override
    public Planned plan(Ask ask, ClusterState observed) {
        var refusals = new RefusalFactory("I did not plan to renew the certificates of " + ask.cluster() + ".");
        return PlanPipeline.planAndReview(observed, seen -> switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Blind _ -> refusals.refuseUnclearCluster(seen);
            case ClusterHealth.Clear health ->
                plan(ask, seen, refusals, Optional.of(health.id()), Arithmetic.of(health));
            case ClusterHealth.NoQuorum _ -> {
                var lost = new ClusterWithoutQuorum(seen);
                yield plan(ask, seen, refusals, lost.clusterId(), lost.votingSeats());
            }
        });
    }

    private static Planned plan(
            Ask ask, ClusterState seen, RefusalFactory refusals, Optional<ClusterId> cluster, Arithmetic members) {
        var hosts = seen.hosts().stream()
                .flatMap(view -> RenewalHost.of(view, members, seen).stream())
                .sorted(Comparator.comparing((RenewalHost host) -> !host.hasExpired())
                        .thenComparing(RenewalHost::address))
                .toList();
        if (hosts.isEmpty()) {
            return refuseWithoutHosts(seen, refusals, members);
        }
        var refusal = refuseSharedHost(members, refusals)
                .or(() -> BlockingFindings.findRenewalBlocker(seen).map(refusals::forCause))
                .or(() -> hosts.stream()
                        .flatMap(host -> refuseForeignLinks(host, refusals).stream())
                        .findFirst())
                .or(() -> hosts.stream()
                        .flatMap(host -> host.findCertificateFault().stream())
                        .findFirst()
                        .map(fault -> refuseForFault(fault, refusals)))
                .or(() -> refusals.refuseIf(
                        cluster.isEmpty(),
                        RefusalCode.CLUSTER_MISMATCH,
                        "No member serves me, and the hosts do not agree on a cluster id."
                                + " New certificates could connect members that do not belong together.",
                        Remedy.diagnose()));
        return refusal.isPresent()
                ? refusal.get()
                : new RenewalPlanner(ask, seen, cluster.orElseThrow(), withHealthFromHosts(hosts, members), hosts)
                        .plan(refusals);
    }

    /// A member that rejects the bot's connection may still be healthy.
    private static Arithmetic withHealthFromHosts(List<RenewalHost> hosts, Arithmetic members) {
        var all = members;
        for (var host : hosts) {
            all = host.isHealthy() ? all.apply(new Change.Start(host.seat().peerUrl())) : all;
        }
        return all;
    }

    private static Optional<Refusal> refuseSharedHost(Arithmetic members, RefusalFactory refusals) {
        var seen = new HashSet<Address>();
        return members.seats().stream()
                .map(Arithmetic.Seat::address)
                .filter(host -> !seen.add(host))
                .findFirst()
                .map(host -> refusals.refuse(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        "Several members run on " + host + ", and I support one etcd per host.",
                        "Replace their certificates by hand. etcd needs no restart."));
    }

    private static Optional<Refusal> refuseForeignLinks(RenewalHost host, RefusalFactory refusals) {
        var links = host.listForeignLinks();
        return links.stream()
                .findFirst()
                .map(first -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "The link " + first + " on " + host.address() + " belongs neither to root nor to the owner of"
                                + " the file that it leads to. I do not follow such a link as root.",
                        Remedy.of(List.of(new Cure.ByHand(
                                "Check where the link leads. If that is right, run this as root on " + host.address()
                                        + ", and ask again:",
                                List.of("chown -h root " + String.join(" ", links)))))));
    }

    private static Refusal refuseForFault(CertificateValidator.Fault fault, RefusalFactory refusals) {
        var why = fault.why().replaceFirst("^on ", "On ") + ".";
        return fault.kind() == CertificateValidator.Fault.Kind.AUTHORITY
                ? refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        why + " " + CertificateCheck.NEW_CA_REFUSAL + ".",
                        Remedy.beforeAskingAgain(
                                "Put the cluster's current CA certificate back on that host, or have that CA"
                                        + " sign the new certificates."))
                : refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        why,
                        Remedy.beforeAskingAgain("Correct that file. If its name ends with " + TlsFiles.STAGED_SUFFIX
                                + ", etcd does not use it, and you can also delete it."));
    }

    private static Refusal refuseWithoutHosts(ClusterState seen, RefusalFactory refusals, Arithmetic members) {
        var usesTls = Stream.concat(
                        seen.endpoints().stream().map(EndpointView::endpoint),
                        members.seats().stream().map(Arithmetic.Seat::peerUrl))
                .anyMatch(url -> url.scheme().equals("https"));
        if (!usesTls) {
            return refusals.refuse(
                    RefusalCode.NOTHING_TO_DO, seen.name() + " uses no TLS.", "There is nothing to renew.");
        }
        var first = seen.endpoints().getFirst().endpoint().address();
        return refusals.refuse(
                RefusalCode.HOST_UNREACHABLE,
                "I cannot work on any of its hosts. " + RenewalHost.explainSkippedHost(first, seen),
                Remedy.of(List.of(new Cure.ByHand(
                        "Have the same CA sign new certificates for the same names and usages, and put them in place"
                                + " on each host. etcd needs no restart. If kubeadm made the nodes, run this on each as"
                                + " root:",
                        Stream.of("etcd-server", "etcd-peer", "etcd-healthcheck-client", "apiserver-etcd-client")
                                .map("kubeadm certs renew "::concat)
                                .toList()))));
    }
}
