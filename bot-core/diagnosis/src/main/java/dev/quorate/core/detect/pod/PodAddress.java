package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The one answer to "at which URL do the other pods reach this one?". The member list comes first, and then
/// `--initial-cluster`. The advertised URL is last, because etcd accepts any name there that the pod itself
/// resolves.
///
/// - `service`: the headless Service of the StatefulSet
/// - `members`: the last known member list, which may be empty
public record PodAddress(String pod, String service, PodTemplate template, List<Member> members) {
    private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$\\(hostname\\)|`hostname`|\\$(\\w++)");

    public PodAddress {
        members = List.copyOf(members);
    }

    public static PodAddress of(PodFacts pod, ClusterState seen) {
        return new PodAddress(
                pod.name(),
                pod.set().service(),
                pod.template(),
                TrustedMemberList.of(seen).members());
    }

    /// Returns the pod's peer URLs that the other pods can resolve, the best first.
    public Stream<Url> listPeerUrls() {
        return Stream.of(listOfMember(), listOwn("ETCD_INITIAL_CLUSTER"), listOwn("ETCD_INITIAL_ADVERTISE_PEER_URLS"))
                .flatMap(urls -> urls)
                .filter(this::isResolvable);
    }

    /// Kubernetes gives a pod a name only below its headless Service. Any other form, such as the bare name, needs
    /// a Service for each pod. That is believed only if several members have found each other under such names.
    public boolean isResolvable(Url url) {
        if (!isOwn(url) || (url.host() + ".").startsWith(pod + "." + service + ".")) {
            return true;
        }
        var founders = listUrls("ETCD_INITIAL_CLUSTER").map(Url::host).toList();
        var voters = members.stream()
                .filter(member -> member.voter() && member.started())
                .map(Member::where)
                .toList();
        var domain = url.host().substring(pod.length());
        return (founders.size() > 1 && founders.contains(url.host()))
                || (voters.size() > 1
                        && voters.stream()
                                .allMatch(
                                        host -> host.replaceFirst("^[^.]*", "").equals(domain)));
    }

    /// Returns a setting of the template, with those variables of a shell filled in that are known.
    public String expand(String variable) {
        var value =
                template.flag(variable).orElseGet(() -> template.environment().getOrDefault(variable, ""));
        return SHELL_VARIABLE
                .matcher(value)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? pod
                                : template.environment().getOrDefault(found.group(1), found.group())));
    }

    /// Whether the host is the pod's name, with or without a domain.
    public boolean isOwnName(String host) {
        return (host + ".").startsWith(pod + ".") && Address.isValid(host);
    }

    private boolean isOwn(Url url) {
        return isOwnName(url.host());
    }

    /// A stored entry without a peer URL has the client URL in its place.
    private Stream<Url> listOfMember() {
        return members.stream()
                .filter(member -> !member.peerUrls().equals(member.clientUrls()))
                .flatMap(member -> member.peerUrls().stream())
                .filter(this::isOwn);
    }

    private Stream<Url> listOwn(String variable) {
        return listUrls(variable).filter(this::isOwn);
    }

    private Stream<Url> listUrls(String variable) {
        return Stream.of(expand(variable).split(",", -1))
                .map(entry -> Url.parse(entry.substring(entry.indexOf('=') + 1).strip()))
                .flatMap(Optional::stream);
    }
}
