package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.hosts.CertificateValidator;
import dev.quorate.core.assessment.hosts.CertificateValidator.Fault;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.KeyPair;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.text.Utc;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A check of the plan that renews certificates. A `fingerprint` is that of [HostCertificates].
public sealed interface CertificateCheck extends Check {
    /// Why a certificate of another authority is not put in place.
    String NEW_CA_REFUSAL =
            "A change of the CA could make the members distrust each other, and I have no plan for that";

    @Override
    default Set<Detail> details() {
        return Set.of(Detail.RENEWAL);
    }

    /// The files in place are those that the plan found.
    record OldInPlace(Address host, String fingerprint) implements CertificateCheck {
        @Override
        public String words() {
            return host + " has the certificates that the plan found";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(seen, host, found -> {
                return found.fingerprint(KeyPair::current).equals(fingerprint)
                        ? Verdict.holds(
                                "the certificates on " + host + " expire on " + describeExpiry(found, KeyPair::current))
                        : Verdict.not("the certificates on " + host + " are not those that the plan found");
            });
        }
    }

    record NewFiles(Address host, boolean present) implements CertificateCheck {
        @Override
        public String words() {
            return (present ? "new" : "no new") + " certificates are next to the old ones on " + host;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(
                    seen,
                    host,
                    found -> found.hasStagedFiles() == present
                            ? Verdict.holds(words())
                            : Verdict.not(new NewFiles(host, !present).words()));
        }
    }

    /// The new files may be put in place. `fingerprint` pins those that the card has described, and is empty for those
    /// that the run makes.
    record NewFilesFit(Address host, String fingerprint) implements CertificateCheck {
        @Override
        public String words() {
            return "the names, usages, keys, chain and dates of the new certificates on " + host
                    + " are right, and the members and I trust them";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(seen, host, found -> {
                if (!found.hasStagedFiles()) {
                    return Verdict.never("the new certificates on " + host + " are gone");
                }
                if (!fingerprint.isEmpty()
                        && !found.fingerprint(KeyPair::stagedOrCurrent).equals(fingerprint)) {
                    return Verdict.never("the new certificates on " + host + " have changed since the plan was made");
                }
                var fault = new CertificateValidator(seen, host, found).checkStagedFiles();
                var end = describeExpiry(found, KeyPair::stagedOrCurrent);
                return toVerdict(fault, "the new certificates on " + host + " are valid, and expire on " + end);
            });
        }
    }

    /// Other files than those with this fingerprint are in place, and they are in order.
    record NewInPlace(Address host, String oldFingerprint) implements CertificateCheck {
        @Override
        public String words() {
            return "the new certificates are in place on " + host;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(seen, host, found -> {
                if (found.hasStagedFiles()
                        || found.fingerprint(KeyPair::current).equals(oldFingerprint)) {
                    return Verdict.not("the new certificates are not in place on " + host);
                }
                var fault = new CertificateValidator(seen, host, found).checkCurrentFiles();
                var end = describeExpiry(found, KeyPair::current);
                return toVerdict(fault, "the certificates on " + host + " now expire on " + end);
            });
        }
    }

    /// The files that somebody else has put in place are in order.
    record ReplacedFit(Address host) implements CertificateCheck {
        @Override
        public String words() {
            return "the names, usages, keys, chain and dates of the certificates on " + host
                    + " are right, and the members and I trust them";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.RENEWAL_PORTS);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(seen, host, found -> {
                var fault = new CertificateValidator(seen, host, found).checkAfterRenewal();
                var end = describeExpiry(found, KeyPair::current);
                return toVerdict(fault, "the certificates on " + host + " are valid, and expire on " + end);
            });
        }
    }

    /// A new connection to each of these ports gets the certificate that is in its file.
    record Served(Address host, List<Use> ports) implements CertificateCheck {
        public Served {
            ports = List.copyOf(ports);
        }

        @Override
        public String words() {
            return "new connections to the "
                    + ports.stream().map(Served::describePort).collect(Collectors.joining(" and the ")) + " of " + host
                    + " get the new certificate";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.RENEWAL_PORTS);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return checkOnHost(seen, host, found -> {
                var port = ports.stream()
                        .filter(one -> !found.servesCurrentFile(one))
                        .findFirst();
                if (port.isEmpty()) {
                    return Verdict.holds(words());
                }
                var name = describePort(port.get());
                return found.portsWithOldCertificate().contains(port.get())
                        ? Verdict.not("etcd on " + host + " needs a restart by hand: its " + name
                                + " still presents a certificate that differs from the one in its file")
                        : Verdict.not("the " + name + " of " + host + " presents no certificate to a new connection");
            });
        }

        private static String describePort(Use port) {
            return port.isBetweenMembers() ? "peer port" : "client port";
        }
    }

    /// For a bot that etcd turns away: each of these members reads through a quorum when its own host asks it.
    record HealthyOnHosts(List<Address> hosts) implements CertificateCheck {
        public HealthyOnHosts {
            hosts = List.copyOf(hosts);
        }

        @Override
        public String words() {
            return "etcd is healthy on " + hosts.stream().map(Address::value).collect(Collectors.joining(", "))
                    + ", when it is asked from its own host";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.RENEWAL_PORTS);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return hosts.stream()
                    .filter(host -> !seen.exam().certificates().healthyHosts().contains(host))
                    .findFirst()
                    .map(host -> Verdict.not("etcd on " + host + " is not healthy, when it is asked from its own host"))
                    .orElseGet(() -> Verdict.holds(words()));
        }
    }

    /// Members that can talk again hold an election, as after a start. So the gate's question about the data is asked
    /// for each of these hosts, unless etcd is stopped there.
    record SafeToReconnect(List<Address> hosts, ClusterId cluster, int voters) implements CertificateCheck {
        public SafeToReconnect {
            hosts = List.copyOf(hosts);
        }

        @Override
        public String words() {
            return "an election among the running members overwrites no committed write";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ELECTION);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return switch (judgeElection(seen)) {
                case StartVerdict.Safe _, StartVerdict.Final _ -> Verdict.holds(words());
                case StartVerdict.Unsafe unsafe -> Verdict.never(VerdictFactory.dropFinalPeriod(unsafe.why()));
                case StartVerdict.Unknown unknown -> Verdict.not(VerdictFactory.dropFinalPeriod(unknown.why()));
            };
        }

        /// Data that grows proves a quorum which only the bot cannot reach.
        public StartVerdict judgeElection(ClusterState seen) {
            if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                    || !Copies.growing(seen).isEmpty()) {
                return new StartVerdict.Safe();
            }
            return hosts.stream()
                    .filter(host ->
                            seen.unit(host).filter(HostView.UnitFacts::stopped).isEmpty())
                    .map(host ->
                            StartSafety.toRejoin(seen, host, cluster, voters).verdict())
                    .filter(verdict -> !(verdict instanceof StartVerdict.Safe))
                    .min(Comparator.comparing(verdict -> verdict instanceof StartVerdict.Unknown))
                    .orElseGet(StartVerdict.Safe::new);
        }
    }

    private static Verdict checkOnHost(ClusterState seen, Address host, Function<HostCertificates, Verdict> question) {
        return VerdictFactory.checkUnit(seen, host, _ -> {
            var found = seen.exam().certificates().findOnHost(host);
            if (found.isEmpty()) {
                return Verdict.not("I cannot read the certificates on " + host);
            }
            return found.get().isBusy()
                    ? Verdict.not("a renewal is still running on " + host)
                    : question.apply(found.get());
        });
    }

    private static Verdict toVerdict(Optional<Fault> fault, String proof) {
        return fault.map(found -> switch (found.kind()) {
                    case AUTHORITY -> Verdict.never(found.why() + ". " + NEW_CA_REFUSAL);
                    case PASSING -> Verdict.not(found.why());
                    case OTHER -> Verdict.never(found.why());
                })
                .orElseGet(() -> Verdict.holds(proof));
    }

    private static String describeExpiry(
            HostCertificates found, Function<KeyPair, HostCertificates.CertificateFile> which) {
        return found.earliestExpiry(which).map(Utc::date).orElse("an unknown day");
    }
}
