package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A certificate that a member uses, known from a file on its host or from a handshake.
///
/// - `name`: the path, or words for the port that showed it
public record MemberCertificate(Role role, String name, boolean isFile, Symptoms.Certificate facts) {

    /// Returns them by their role. Files come first, because a cure has to name them.
    static Map<Role, MemberCertificate> listByRole(ObservedMember member) {
        var found = new EnumMap<Role, MemberCertificate>(Role.class);
        fromHandshake(member.vitals().clientPort(), Role.SERVER).ifPresent(used -> found.put(Role.SERVER, used));
        // With `--peer-auto-tls` each member signs its own, and nobody checks it.
        fromHandshake(member.vitals().peerPort(), Role.PEER)
                .filter(used -> used.chain()
                        .filter(chain -> chain.issuer().equals(chain.subject()))
                        .isEmpty())
                .ifPresent(used -> found.put(Role.PEER, used));
        member.seen()
                .facts(member.host())
                .flatMap(facts -> facts.symptoms().certificate())
                .ifPresent(file -> found.put(Role.PEER, new MemberCertificate(Role.PEER, file.path(), true, file)));
        var files = member.inspection().map(HostExam::certificates).orElse(Map.of());
        files.forEach((role, file) -> found.put(role, new MemberCertificate(role, file.path(), true, file)));
        if (found.isEmpty()) {
            return found;
        }
        if (peerUrl(member).filter(url -> url.scheme().equals("http")).isPresent()) {
            found.keySet().removeAll(Set.of(Role.PEER, Role.PEER_CA));
        }
        if (member.view().endpoint().scheme().equals("http")
                && member.handshake().isEmpty()) {
            found.keySet().retainAll(Set.of(Role.PEER, Role.PEER_CA));
        }
        keepSigningCa(found, Role.CLIENT_CA, Role.SERVER);
        keepSigningCa(found, Role.PEER_CA, Role.PEER);
        return found;
    }

    static Optional<MemberCertificate> find(ObservedMember member, Role role) {
        return Optional.ofNullable(listByRole(member).get(role));
    }

    public static Optional<CertificateChain> findChain(ObservedMember member, Role role) {
        return find(member, role).flatMap(MemberCertificate::chain);
    }

    /// While an authority is exchanged, its file holds the old and the new one. The dates that count are those of the
    /// one that has signed the member's certificate.
    private static void keepSigningCa(Map<Role, MemberCertificate> found, Role authority, Role leaf) {
        var signed = Optional.ofNullable(found.get(leaf)).stream()
                .flatMap(used -> used.chain().stream())
                .toList();
        var ca = found.get(authority);
        if (ca != null && ca.chain().filter(bundle -> bundle.all().size() > 1).isPresent()) {
            var signer = ca.chain().orElseThrow().reliedOnBy(signed);
            var facts = new Symptoms.Certificate(
                    ca.name(), signer.from(), signer.until(), ca.facts().names(), ca.chain());
            found.put(authority, new MemberCertificate(authority, ca.name(), true, facts));
        }
    }

    /// Returns the intermediate authorities that come with these certificates.
    static List<CertificateChain> listIntermediates(Collection<MemberCertificate> used) {
        return used.stream()
                .filter(one -> !one.isAuthority())
                .flatMap(one -> one.chain().stream())
                .flatMap(chain -> chain.each().stream().skip(1))
                .filter(link -> !link.issuer().equals(link.subject()))
                .distinct()
                .toList();
    }

    static Optional<MemberCertificate> fromHandshake(Contact contact, Role role) {
        if (!(contact instanceof Contact.Tls tls)) {
            return Optional.empty();
        }
        var chain = tls.shown();
        var name = "the certificate of its "
                + (role == Role.PEER ? "peer port (--peer-cert-file)" : "client port (--cert-file)");
        var facts = new Symptoms.Certificate(
                "", chain.from(), chain.until(), new TreeSet<>(chain.names()), Optional.of(chain));
        return Optional.of(new MemberCertificate(role, name, false, facts));
    }

    /// Returns what the handshake at the client port has shown, with its file if that holds the same.
    static MemberCertificate findShownToClients(ObservedMember member) {
        var tls = member.handshake().orElseThrow();
        return find(member, Role.SERVER)
                .filter(file -> file.chain()
                        .filter(chain -> chain.leaf().equals(tls.shown().leaf()))
                        .isPresent())
                .or(() -> fromHandshake(tls, Role.SERVER))
                .orElseThrow();
    }

    /// The URL at which the others dial this member.
    public static Optional<Url> peerUrl(ObservedMember member) {
        var listed = member.memberList().stream()
                .filter(entry -> member.id().equals(Optional.of(entry.id())))
                .flatMap(entry -> entry.peerUrls().stream())
                .findFirst();
        return member.unit()
                .flatMap(unit -> unit.setting("ETCD_INITIAL_ADVERTISE_PEER_URLS"))
                .flatMap(urls -> Url.parse(urls.split(",", 2)[0]))
                .or(() -> listed);
    }

    Optional<CertificateChain> chain() {
        return facts.file();
    }

    boolean isAuthority() {
        return role == Role.CLIENT_CA || role == Role.PEER_CA;
    }

    /// The name by which `kubeadm certs renew` knows it; empty for an authority, which kubeadm does not renew.
    Optional<String> kubeadmName() {
        return switch (role) {
            case SERVER -> Optional.of("etcd-server");
            case PEER -> Optional.of("etcd-peer");
            case API_SERVER_CLIENT -> Optional.of("apiserver-etcd-client");
            case HEALTHCHECK_CLIENT -> Optional.of("etcd-healthcheck-client");
            case CLIENT_CA, PEER_CA -> Optional.empty();
        };
    }

    /// Returns the command that shows what a file holds; none if the file is not known.
    List<String> inspectCommand() {
        return isFile
                ? List.of("openssl x509 -noout -issuer -dates -ext subjectAltName,extendedKeyUsage -in "
                        + ShellWords.quote(name))
                : List.of();
    }

    /// Returns the subject of a sentence.
    String describeOn(ObservedMember member) {
        return "On " + member.host() + ", " + (isFile ? "the certificate " : "") + name;
    }

    Cure adviseReissueFor(ObservedMember member) {
        return adviseReissue(
                member, "for " + KubernetesAccessDetector.spellOut(member.host().value(), member.seen()));
    }

    Cure adviseReissue(ObservedMember member, String how) {
        var kubeadm = member.unit()
                .flatMap(StaticPod::of)
                .flatMap(_ -> kubeadmName())
                .map(known -> " With kubeadm, move both files away and run \"kubeadm init phase certs " + known
                        + "\" with the node's --config; a renewal would keep the old names.")
                .orElse("");
        return new Cure.ByHand(
                "Have the cluster's CA sign a certificate " + how + ", and put it and its key in place on "
                        + member.host() + ". etcd does not need a restart." + kubeadm
                        + " To see the current certificate, in a root shell there:",
                inspectCommand());
    }
}
