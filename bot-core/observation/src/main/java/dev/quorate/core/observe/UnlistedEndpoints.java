package dev.quorate.core.observe;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Inventory;
import java.util.List;
import java.util.stream.Stream;

/// Finds members that are on a configured host but have not been asked, such as one that a plan has just added. They
/// are queried too. An address that the configuration does not name is never dialed.
final class UnlistedEndpoints {
    private UnlistedEndpoints() {}

    static List<Url> fromMemberList(List<EndpointView> views, Inventory inventory) {
        var hosts = views.stream()
                .flatMap(view -> listedMembers(view).stream())
                .filter(Member::started)
                .flatMap(member -> member.peerUrls().stream())
                .map(Url::address);
        return unlistedOn(hosts, views, inventory);
    }

    /// Without a quorum nobody lists the members. Then a host is asked if a plan works on it, or if etcd runs there.
    static List<Url> fromHosts(
            List<EndpointView> views, List<HostView> hosts, List<HostFocus> focus, Inventory inventory) {
        if (views.stream().anyMatch(view -> !listedMembers(view).isEmpty())) {
            return List.of();
        }
        var running = hosts.stream()
                .filter(host -> host.unit().filter(HostView.UnitFacts::running).isPresent())
                .map(HostView::address);
        return unlistedOn(Stream.concat(focus.stream().map(HostFocus::address), running), views, inventory);
    }

    private static List<Url> unlistedOn(Stream<Address> hosts, List<EndpointView> asked, Inventory inventory) {
        return hosts.flatMap(host -> inventory.endpointAt(host).stream())
                .filter(url -> asked.stream().map(EndpointView::endpoint).noneMatch(url::equals))
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Member> listedMembers(EndpointView view) {
        return view instanceof EndpointView.Answered answered
                        && answered.reading() instanceof EndpointView.Current current
                ? current.members()
                : List.of();
    }
}
