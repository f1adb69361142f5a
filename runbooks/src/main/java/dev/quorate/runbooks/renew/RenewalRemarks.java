package dev.quorate.runbooks.renew;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.KeyPair;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.detect.certificates.BotCertificateRenewal;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the card of a renewal says beside its steps: the dates, and all that the plan leaves to people.
record RenewalRemarks(RenewalPlanner renewal, RenewalStartSteps starts) {
    private static final String HOSTS_MARK = "HOSTS";
    private static final String INSPECT_COMMAND =
            "openssl x509 -noout -subject -issuer -ext subjectAltName,extendedKeyUsage -in ";

    /// `end` is the quorum that is expected after the plan.
    Remarks build(Quorum end) {
        var remarks = new Remarks.Builder();
        describeSkippedHosts().forEach(words -> remarks.add(Remark.Kind.WARNING, words));
        if (renewal.isHealthUnknown()) {
            var words = "I cannot tell whether the cluster has a quorum."
                    + " etcd rejects my connections, and its hosts have neither openssl nor etcdctl.";
            remarks.add(Remark.Kind.WARNING, words);
        } else if (!end.holds()) {
            remarks.add(
                    Remark.Kind.WARNING,
                    "This plan alone does not bring the quorum back. Afterwards, only " + end.tally()
                            + ", and a quorum needs " + end.majority() + ".");
        }
        remarks.addAll(groupByHosts(this::describeExpiryDates));
        if (renewal.hosts().stream()
                .anyMatch(host -> host.certificateSource() == RenewalHost.CertificateSource.KUBEADM)) {
            remarks.add("The new certificates from kubeadm expire on "
                    + Utc.date(seen().at().plus(RenewalHost.KUBEADM_VALIDITY))
                    + ", unless its configuration sets another validity.");
        }
        if (renewal.hosts().stream()
                .anyMatch(host -> host.certificateSource() == RenewalHost.CertificateSource.COMMAND)) {
            remarks.add("The renewal command is `"
                    + seen().exam().certificates().command().orElseThrow() + "`. It runs as root.");
        }
        var isFinal = renewal.hosts().stream().anyMatch(RenewalHost::hasExpired);
        groupByHosts(this::describeOldFiles)
                .forEach(words -> remarks.add(isFinal ? Remark.Kind.NOTE : Remark.Kind.DETAIL, words));
        remarks.addAll(groupByHosts(this::describeRestartNeed));
        Stream.of(
                        describeUnrenewed(),
                        groupByHosts(this::describePendingStart),
                        groupByHosts(this::warnOfKubernetesExpiry),
                        groupByHosts(this::warnOfAuthorityExpiry),
                        warnOfBotCertificate())
                .flatMap(List::stream)
                .forEach(words -> remarks.add(Remark.Kind.AFTERWARDS, words));
        return remarks.build();
    }

    /// For a plan that would change nothing: refuses it if something is still to be done.
    Optional<Refusal> refuseIfNothingRenewed(RefusalFactory refusals) {
        var due = renewal.hosts().stream().filter(RenewalHost::staysUnrenewed).toList();
        if (due.isEmpty()) {
            return renewal.hosts().stream()
                    .filter(RenewalHost::needsRestart)
                    .findFirst()
                    .map(host -> refusals.refuse(
                            RefusalCode.HOST_NOT_READY,
                            "etcd on " + host.address() + " needs a restart to pick up its new certificates. "
                                    + starts.explainNoRestart(host).orElseThrow(),
                            "Restart it by hand, while the other members are healthy."));
        }
        var first = due.getFirst();
        var files = first.found().pairs().stream()
                .map(pair -> pair.files().certificate())
                .distinct()
                .toList();
        var obstacle = first.explainKubeadmObstacle().orElse("My configuration has no `renew-command` to create them.");
        var sign = new Cure.ByHand(
                "Have the same CA sign new ones for the same names and usages. Put each beside its old file, as "
                        + files.getFirst() + TlsFiles.STAGED_SUFFIX
                        + ", and likewise a new key. To see the old names and"
                        + " usages, in a root shell on " + first.address() + ":",
                files.stream().map(INSPECT_COMMAND::concat).toList());
        var why = "I have no new certificates for " + listHosts(due) + ". " + obstacle;
        return Optional.of(refusals.refuse(
                RefusalCode.HOST_NOT_READY, why, Remedy.of(List.of(sign)).thenAskAgain()));
    }

    private List<String> describeSkippedHosts() {
        var absent = absentHosts()
                .map(host -> RenewalHost.explainSkippedHost(host, seen()) + " Its certificates stay as they are.");
        var due = groupByHosts(host -> Optional.of("I have no new certificates for " + HOSTS_MARK + ". "
                        + describeOldExpiry("The old ones", host) + ".")
                .filter(_ -> host.staysUnrenewed()));
        return Stream.concat(absent, due.stream()).toList();
    }

    private Stream<Address> absentHosts() {
        return renewal.members().seats().stream()
                .filter(seat -> renewal.hosts().stream()
                        .noneMatch(host -> host.seat().peerUrl().equals(seat.peerUrl())))
                .map(Arithmetic.Seat::address);
    }

    private List<String> describeUnrenewed() {
        var hosts = Stream.concat(
                        absentHosts(),
                        renewal.hosts().stream()
                                .filter(RenewalHost::staysUnrenewed)
                                .map(RenewalHost::address))
                .map(Address::value)
                .collect(Collectors.joining(", "));
        return hosts.isEmpty()
                ? List.of()
                : List.of("The certificates on " + hosts + " are not renewed. Ask " + BotCommand.RENEW_CERTIFICATES
                        + " again once I can renew them.");
    }

    private Optional<String> describeExpiryDates(RenewalHost host) {
        var old = "On " + HOSTS_MARK + ", " + describeOldExpiry("the old certificates", host) + ". ";
        return switch (host.certificateSource()) {
            case STAGED ->
                Optional.of(old
                        + describeExpiry(
                                "The new ones, which you have put beside them,",
                                host.found().pairs().stream().flatMap(pair -> pair.staged().stream()))
                        + ".");
            case COMMAND ->
                Optional.of(old + "The renewal command decides when the new ones expire."
                        + " I accept them only if they expire later than the old ones.");
            case KUBEADM -> Optional.of(old + "I renew " + listKubeadmFiles(host) + ".");
            case NONE ->
                Optional.of("On " + HOSTS_MARK + ", I check the certificates that are in place. "
                                + describeOldExpiry("They", host) + ".")
                        .filter(_ -> !host.staysUnrenewed());
        };
    }

    private static String listKubeadmFiles(RenewalHost host) {
        return host.filesForKubeadm().stream()
                .filter(path -> path.endsWith(".crt"))
                .map(RenewalRemarks::fileName)
                .collect(Collectors.joining(", "));
    }

    private String describeOldExpiry(String subject, RenewalHost host) {
        return describeExpiry(subject, host.found().pairs().stream().map(KeyPair::current));
    }

    /// `subject` stands for the files if they end on the same day. Otherwise each is named, the earliest first.
    private String describeExpiry(String subject, Stream<HostCertificates.CertificateFile> files) {
        var ends = new TreeMap<String, Instant>();
        files.forEach(file -> file.chain().ifPresent(chain -> ends.put(file.path(), chain.until())));
        var days = ends.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .collect(Collectors.groupingBy(
                        end -> describeEnd(end.getValue(), 2), LinkedHashMap::new, Collectors.toList()));
        if (days.size() < 2) {
            return subject + " " + days.keySet().stream().findFirst().orElse("expire on an unknown day");
        }
        return days.values().stream()
                .map(day -> Amounts.list(
                                day.stream().map(end -> fileName(end.getKey())).toList()) + " "
                        + describeEnd(day.getFirst().getValue(), day.size()))
                .collect(Collectors.joining(", and "));
    }

    private String describeEnd(Instant end, int files) {
        return (seen().at().isAfter(end) ? "expired" : Amounts.plural(files, "expires", "expire")) + " on "
                + Utc.date(end);
    }

    private static String fileName(String path) {
        return path.replaceFirst(".*/", "");
    }

    private Optional<String> describeOldFiles(RenewalHost host) {
        var haveAllExpired = host.found().pairs().stream()
                .flatMap(pair -> pair.current().chain().stream())
                .allMatch(chain -> seen().at().isAfter(chain.until()));
        return Optional.of("I keep the old files on " + HOSTS_MARK + " with the suffix ." + FileTimestamp.suffix(seen())
                        + (host.hasExpired()
                                ? ". `abort` does not put them back, because "
                                        + (haveAllExpired ? "they have expired." : "not all of them are still valid.")
                                : ". `abort` puts them back."))
                .filter(_ -> host.getsNewFiles());
    }

    private Optional<String> describeRestartNeed(RenewalHost host) {
        if (starts.willStart(host) && host.needsRestart()) {
            return Optional.of("etcd on " + HOSTS_MARK + " does not pick up new files while it runs, so I restart it."
                    + (host.isHealthy() ? "" : " That ends the connections that are still open."));
        }
        if (renewal.rejoinsByItself(host)) {
            var delay = " If kubelet has stopped the pod, it may take five minutes to start it again.";
            return Optional.of("etcd on " + HOSTS_MARK + " needs no restart."
                    + (host.place().unit().supervisor() instanceof StaticPod ? delay : ""));
        }
        if (!host.getsNewFiles() || host.needsRestart() || starts.willStart(host)) {
            return Optional.empty();
        }
        if (!renewal.canVerifyImmediately(host)) {
            return Optional.of(
                    "etcd on " + HOSTS_MARK + " is down, so I cannot verify that it serves the new certificates.");
        }
        var isUnseen = Stream.of(Use.SERVER, Use.PEER)
                .anyMatch(use -> host.found().findPair(use).isPresent()
                        && !host.inspectedPorts().contains(use));
        return Optional.of("etcd on " + HOSTS_MARK + " needs no restart."
                + (isUnseen
                        ? " I cannot verify the certificate on each of its ports, because I cannot connect"
                                + " to one of them and the host has no openssl."
                        : ""));
    }

    private Optional<String> describePendingStart(RenewalHost host) {
        if (starts.willStart(host)) {
            return Optional.empty();
        }
        return host.needsRestart()
                ? starts.explainNoRestart(host)
                        .map(why -> "etcd on " + HOSTS_MARK + " serves its old certificates until you restart it."
                                + " I do not restart it myself. " + why)
                : Optional.of("etcd on " + HOSTS_MARK + " stays stopped. Ask " + BotCommand.DIAGNOSE
                                + " how to bring it back.")
                        .filter(_ -> host.place().unit().stopped());
    }

    /// kubeadm makes all certificates of a node on the same day.
    private Optional<String> warnOfKubernetesExpiry(RenewalHost host) {
        var others = new TreeMap<>(host.found().others());
        others.values()
                .removeIf(chain -> chain.until()
                        .isAfter(seen().at()
                                .plus(RenewalHost.KUBEADM_VALIDITY)
                                .minus(ClusterCertificates.RENEWAL_WINDOW)));
        return others.values().stream()
                .map(CertificateChain::until)
                .min(Instant::compareTo)
                .map(end -> "I do not renew these certificates of Kubernetes on " + HOSTS_MARK + ": "
                        + String.join(", ", others.keySet()) + ". The first "
                        + (end.isBefore(seen().at()) ? "expired on " : "expires on ") + Utc.date(end)
                        + ". On one node after the other, run `kubeadm certs renew all`, and restart the pods"
                        + " kube-apiserver, kube-controller-manager and kube-scheduler. Then copy the new admin.conf to"
                        + " where you use it.");
    }

    private Optional<String> warnOfAuthorityExpiry(RenewalHost host) {
        var signed = host.found().pairs().stream()
                .flatMap(pair -> pair.stagedOrCurrent().chain().stream())
                .toList();
        var relied = host.found()
                .earliestExpiry(KeyPair::stagedOrCurrent)
                .filter(_ -> host.found().hasStagedFiles())
                .orElseGet(() -> seen().at().plus(RenewalHost.KUBEADM_VALIDITY));
        return host.found().authorities().values().stream()
                .flatMap(file -> file.content().stream())
                .map(bundle -> bundle.reliedOnBy(signed).until())
                .min(Instant::compareTo)
                .filter(end -> host.getsNewFiles() && end.isBefore(relied.minus(ClusterCertificates.RENEWAL_WINDOW)))
                .map(end -> "The CA certificate on " + HOSTS_MARK + " expires on " + Utc.date(end)
                        + ", and the new certificates stop working on that day. I do not renew a CA certificate.");
    }

    /// A bot on a node may use that node's own files, which the plan renews.
    private List<String> warnOfBotCertificate() {
        var all = seen().exam().certificates();
        return all.own().identity().stream()
                .filter(_ -> all.own().expiresBefore(seen().at().plus(ClusterCertificates.RENEWAL_WINDOW)))
                .filter(own -> renewal.hosts().stream()
                        .filter(RenewalHost::getsNewFiles)
                        .flatMap(host -> host.found().pairs().stream())
                        .map(KeyPair::current)
                        .noneMatch(file -> file.path().equals(own.certificate().path())
                                && file.chain().equals(own.certificate().content())))
                .map(own -> "My own certificate "
                        + (renewal.hasBotCertExpired()
                                ? "has expired too, so I cannot use etcd's API. "
                                : "expires within 30 days. ")
                        + Remedy.of(List.of(BotCertificateRenewal.advise(own, seen())))
                                .inOneLine())
                .toList();
    }

    /// Returns each sentence once, with all hosts to which it applies in the place of HOSTS.
    private List<String> groupByHosts(Function<RenewalHost, Optional<String>> sentence) {
        var groups = new LinkedHashMap<String, List<RenewalHost>>();
        for (var host : renewal.hosts()) {
            sentence.apply(host)
                    .ifPresent(words -> groups.computeIfAbsent(words, _ -> new ArrayList<>())
                            .add(host));
        }
        return groups.entrySet().stream()
                .map(group -> group.getKey().replaceFirst(HOSTS_MARK, listHosts(group.getValue())))
                .toList();
    }

    private static String listHosts(List<RenewalHost> hosts) {
        return hosts.stream().map(host -> host.address().value()).collect(Collectors.joining(", "));
    }

    private ClusterState seen() {
        return renewal.seen();
    }
}
