package dev.quorate.core.clienterror;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An address that a pasted error names as the one that the client has called. It is compared, and never shown.
public record DialedAddress(Address host, int port) {
    private static final int MAX_ADDRESSES = 9;

    /// As Go, gRPC's C core, Netty, urllib3 and curl write it. A chat may have made a link of it.
    private static final Pattern FORMS = Pattern.compile(
            "(?:dial\\s{1,9}tcp\\s{1,9}|ipv[46]:|(?:refused|timed out): [\\w.-]{0,253}/|host='|failed to connect to )"
                    + "(?:<[^|>\\s]{1,300}\\||<(?:https?://)?)?"
                    + "(?:\\[([0-9a-f:]{2,39})]|([\\w.-]{1,253}))>?(?::|', port=| port )(\\d{1,5})");

    static List<DialedAddress> findAll(String text) {
        return FORMS.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .flatMap(found -> Stream.of(found.group(1) == null ? found.group(2) : found.group(1))
                        .filter(Address::isValid)
                        .map(host -> new DialedAddress(new Address(host), Integer.parseInt(found.group(3)))))
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }

    /// Whether a fault on this host can have been met at this address. Any host can be the client's own.
    boolean mayBe(Address other, ClusterState seen) {
        return host.isLocal()
                || findMember(seen).map(member -> member.host().equals(other)).orElse(!host.isIpAddress());
    }

    String describe(ClusterState seen) {
        var member = findMember(seen).orElse(null);
        if (member == null) {
            return host.isLocal()
                    ? "The client called localhost. That works only on a member's own host, outside a container with"
                            + " its own network, and if etcd listens there on that port."
                    : "The client called an address that I do not know as a member of " + seen.name()
                            + ". It may be a former member, a load balancer, or another service.";
        }
        var listed = member.memberList().stream()
                .filter(one -> one.isAt(member.host()))
                .toList();
        if (hasPort(listed.stream().flatMap(one -> one.peerUrls().stream()))) {
            return "The call went to the peer port of " + member.host() + ", which is only for the other members.";
        }
        if (!hasPort(Stream.concat(
                Stream.of(member.view().endpoint()),
                listed.stream().map(Member::clientUrls).flatMap(List::stream)))) {
            return "The client called " + member.host() + ", but not on etcd's client port, which is "
                    + member.view().endpoint().port() + ".";
        }
        return "The client called " + member.host() + ", which "
                + (member.isAnswering() ? "answers me now." : "does not answer me either.");
    }

    static String describeEndpoints(ClusterState seen) {
        var urls = seen.answered().stream().map(EndpointView::endpoint).toList();
        return urls.isEmpty() ? "No member answers me now." : "etcd answers me at " + Amounts.list(urls) + ".";
    }

    private boolean hasPort(Stream<Url> urls) {
        return urls.anyMatch(url -> url.port() == port);
    }

    private Optional<ObservedMember> findMember(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(member -> !host.isLocal() && isAt(member))
                .filter(member -> !seen.sharedHosts().contains(host)
                        || member.view().endpoint().port() == port)
                .findFirst();
    }

    private boolean isAt(ObservedMember member) {
        return member.view().endpoint().address().equals(host)
                || member.addresses().contains(host.value())
                || member.memberList().stream().anyMatch(one -> one.isAt(host) && one.isAt(member.host()));
    }
}
