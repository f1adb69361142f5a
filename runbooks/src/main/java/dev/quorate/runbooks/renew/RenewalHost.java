package dev.quorate.runbooks.renew;

import dev.quorate.core.assessment.hosts.CertificateValidator;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.KeyPair;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.VerifySteps;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A member's host whose certificates were read: where its new ones come from, and the steps that put them in place.
record RenewalHost(ClusterState seen, EtcdHost place, Arithmetic.Seat seat, HostCertificates found) {
    /// What kubeadm gives a certificate, unless its configuration says otherwise.
    static final Duration KUBEADM_VALIDITY = Duration.ofDays(365);

    /// A little more than the script gives the program that makes the files.
    private static final int RENEW_SECONDS = 150;

    private static final int CHECK_SECONDS = 30;
    private static final List<String> KUBEADM_FILES =
            List.of("/etcd/server", "/etcd/peer", "/etcd/healthcheck-client", "/apiserver-etcd-client");

    /// The first that applies is used.
    enum CertificateSource {
        /// The operator has put new files beside the old ones.
        STAGED,
        COMMAND,
        KUBEADM,
        /// There is nothing to put in place. The operator may have replaced the files already.
        NONE
    }

    static Optional<RenewalHost> of(HostView view, Arithmetic members, ClusterState seen) {
        var logged = view.wal().map(WalIdentity::member);
        var seat = members.seats().stream()
                .filter(one -> one.address().equals(view.address()))
                .findFirst()
                .or(() -> members.seats().stream()
                        .filter(one -> logged.equals(Optional.of(one.id())))
                        .findFirst());
        var found = seen.exam().certificates().findOnHost(view.address());
        return EtcdHost.of(view)
                .flatMap(place -> seat.flatMap(own -> found.map(files -> new RenewalHost(seen, place, own, files))));
    }

    /// Says in a sentence why there is no `RenewalHost` at this address.
    static String explainSkippedHost(Address host, ClusterState seen) {
        return switch (seen.host(host).orElse(null)) {
            case null -> host + " is not in my configuration.";
            case HostView.Unreached unreached -> "I cannot reach " + host + ": " + unreached.why() + ".";
            case HostView.Reached reached ->
                reached.unit()
                        .map(unit -> unit.masked()
                                ? unit.name() + " on " + host + " is masked, so I cannot read its settings."
                                : "I cannot read the certificate files that " + unit.name() + " on " + host + " uses.")
                        .orElse("No systemd unit on " + host + " runs etcd.");
        };
    }

    Address address() {
        return place.address();
    }

    /// With an expired certificate it may still vote over its open connections, but it takes no new one.
    boolean isHealthy() {
        return seat.healthy() || (found.connections().healthy().orElse(false) && !hasExpired());
    }

    boolean hasExpired() {
        return found.hasExpiredCertificate(seen.at());
    }

    boolean expiresSoon() {
        return found.earliestExpiry(KeyPair::current)
                .filter(end -> end.isBefore(seen.at().plus(ClusterCertificates.RENEWAL_WINDOW)))
                .isPresent();
    }

    CertificateSource certificateSource() {
        if (found.hasStagedFiles()) {
            return CertificateSource.STAGED;
        }
        // systemd copies such files for each start, and nobody can write there.
        if (found.listFiles().stream().anyMatch(path -> path.startsWith("/run/credentials/"))) {
            return CertificateSource.NONE;
        }
        if (isRenewedAlready()) {
            return CertificateSource.NONE;
        }
        if (seen.exam().certificates().command().isPresent()) {
            return CertificateSource.COMMAND;
        }
        return kubeadmFolder().isPresent()
                        && explainKubeadmObstacle().isEmpty()
                        && !filesForKubeadm().isEmpty()
                ? CertificateSource.KUBEADM
                : CertificateSource.NONE;
    }

    /// When a plan is asked again for a host that was away, the others do not need another turn.
    private boolean isRenewedAlready() {
        var soon = seen.at().plus(ClusterCertificates.RENEWAL_WINDOW);
        var late = seen.at().plus(KUBEADM_VALIDITY).minus(ClusterCertificates.RENEWAL_WINDOW);
        return found.earliestExpiry(KeyPair::current).filter(late::isBefore).isPresent()
                && seen.exam().certificates().hosts().values().stream()
                        .flatMap(other -> other.earliestExpiry(KeyPair::current).stream())
                        .anyMatch(soon::isAfter);
    }

    boolean getsNewFiles() {
        return certificateSource() != CertificateSource.NONE;
    }

    /// Whether its certificates are due, and the plan has no way to new ones.
    boolean staysUnrenewed() {
        return !getsNewFiles()
                && expiresSoon()
                && (found.portsWithOldCertificate().isEmpty() || hasExpiredFile());
    }

    private boolean hasExpiredFile() {
        return found.earliestExpiry(KeyPair::current).filter(seen.at()::isAfter).isPresent();
    }

    /// etcd reads its files at each handshake since 3.2.19 and 3.3.4. A port that shows another certificate than its
    /// file has does not see that file, as in a container whose folder was replaced.
    boolean needsRestart() {
        var isKnownOld = StartingVersion.on(address(), seen)
                .atLeast()
                .filter(version ->
                        version.isAtLeast(3, 3, 0) ? !version.isAtLeast(3, 3, 4) : !version.isAtLeast(3, 2, 19))
                .isPresent();
        return place.unit().running()
                && !staysUnrenewed()
                && (!found.portsWithOldCertificate().isEmpty() || (getsNewFiles() && isKnownOld));
    }

    /// Returns the folder, if etcd uses the files that kubeadm makes and no others.
    private Optional<String> kubeadmFolder() {
        return new TlsFiles(place.unit())
                .kubeadmFolder()
                .filter(folder -> found.pairs().stream()
                        .map(KeyPair::files)
                        .allMatch(pair -> KUBEADM_FILES.stream()
                                .map(folder::concat)
                                .anyMatch(name -> pair.certificate().equals(name + ".crt")
                                        && pair.key().equals(name + ".key"))));
    }

    /// Says in a sentence why kubeadm cannot renew the files that it has made here.
    Optional<String> explainKubeadmObstacle() {
        return kubeadmFolder().flatMap(folder -> {
            if (!found.hasKubeadm()) {
                return Optional.of("kubeadm is not installed on " + address() + ".");
            }
            return Optional.of(folder + "/etcd/ca.key")
                    .filter(key -> !found.authorityKey().equals(Optional.of(key)))
                    .map(key -> "kubeadm cannot sign on " + address() + ", because " + key + " is not there.");
        });
    }

    /// Leaves out a certificate that lasts longer than a new one would.
    List<String> filesForKubeadm() {
        return found.pairs().stream()
                .filter(pair -> pair.current()
                        .chain()
                        .filter(chain -> chain.until().isAfter(seen.at().plus(KUBEADM_VALIDITY)))
                        .isEmpty())
                .flatMap(pair -> Stream.of(pair.files().key(), pair.files().certificate()))
                .distinct()
                .toList();
    }

    /// Returns the links that root would have to follow, and does not. Only a command makes the script read the CA
    /// files.
    List<String> listForeignLinks() {
        var files = switch (certificateSource()) {
            case STAGED, KUBEADM -> found.listFiles();
            case COMMAND -> found.foreignLinks().keySet();
            case NONE -> List.<String>of();
        };
        return files.stream()
                .flatMap(file -> Stream.ofNullable(found.foreignLinks().get(file)))
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns what is known to be wrong before anything runs.
    Optional<CertificateValidator.Fault> findCertificateFault() {
        var review = new CertificateValidator(seen, address(), found);
        return switch (certificateSource()) {
            case STAGED -> review.checkStagedFiles();
            case COMMAND -> Optional.empty();
            case KUBEADM ->
                Optional.ofNullable(found.authorities().get(Use.CLIENT)).flatMap(review::checkSigner);
            case NONE -> staysUnrenewed() ? Optional.empty() : review.checkAfterRenewal();
        };
    }

    /// Returns the steps up to the point where the right files are in place. `rejoins` is whether that alone brings
    /// the member back.
    List<Step> steps(Ask ask, boolean rejoins) {
        var suffix = FileTimestamp.suffix(seen);
        var fit = new CertificateCheck.NewFilesFit(
                address(), found.hasStagedFiles() ? found.fingerprint(KeyPair::stagedOrCurrent) : "");
        var check = VerifySteps.waitUntil(ask, "Check the new certificates on " + address(), fit, CHECK_SECONDS);
        var install = installStep(fit, rejoins);
        return switch (certificateSource()) {
            case STAGED -> List.of(check, install);
            case COMMAND -> {
                var command = seen.exam().certificates().command().orElseThrow();
                var paths = new TlsFiles(place.unit()).pathsByVariable();
                var renew = new Action.RenewWithCommand(address(), found.listFiles(), suffix, command, paths);
                yield List.of(renewStep("Run the renewal command on " + address(), renew), check, install);
            }
            case KUBEADM -> {
                var folder = kubeadmFolder().orElseThrow();
                var renew = new Action.RenewWithKubeadm(address(), filesForKubeadm(), suffix, folder);
                yield List.of(renewStep("Have kubeadm make new certificates on " + address(), renew), check, install);
            }
            case NONE -> {
                var replaced = new CertificateCheck.ReplacedFit(address());
                var title = "Check the certificates on " + address();
                yield staysUnrenewed()
                        ? List.of()
                        : List.of(VerifySteps.waitUntil(ask, title, replaced, CHECK_SECONDS));
            }
        };
    }

    private Step renewStep(String title, Action.OnCertificates action) {
        return new Step(
                title,
                Risk.CHANGING,
                address().value(),
                new CertificateCheck.OldInPlace(address(), found.fingerprint(KeyPair::current)),
                action,
                new CertificateCheck.NewFiles(address(), true),
                new Undo.By(
                        "remove the new certificates on " + address() + ", which etcd does not use",
                        List.of(new Action.DiscardCertificates(address(), found.listFiles(), action.suffix())),
                        new CertificateCheck.NewFiles(address(), false)),
                RENEW_SECONDS);
    }

    /// An undo that put expired certificates back would only take the member out again.
    private Step installStep(Check fit, boolean rejoins) {
        var old = found.fingerprint(KeyPair::current);
        var suffix = FileTimestamp.suffix(seen);
        var step = new Step(
                "Put the new certificates in place on " + address() + ", and keep the old ones",
                Risk.CHANGING,
                address().value(),
                fit,
                new Action.InstallCertificates(
                        address(),
                        found.listFiles(),
                        suffix,
                        Optional.of(seat.peerUrl()).filter(_ -> rejoins)),
                new CertificateCheck.NewInPlace(address(), old),
                new Undo.By(
                        "put the old certificates back on " + address(),
                        List.of(new Action.RestoreCertificates(address(), found.listFiles(), suffix)),
                        new CertificateCheck.OldInPlace(address(), old)),
                CHECK_SECONDS);
        return hasExpired() ? step.forGood() : step;
    }

    /// Returns the ports whose certificate a new connection has shown.
    List<Use> inspectedPorts() {
        return Stream.of(Use.SERVER, Use.PEER)
                .filter(use -> found.findPair(use).isPresent()
                        && found.connections().shown().containsKey(use))
                .toList();
    }

    Optional<HostFocus> focus() {
        return place.dataFacts().filter(data -> data.path().startsWith("/")).map(_ -> place.focus());
    }
}
