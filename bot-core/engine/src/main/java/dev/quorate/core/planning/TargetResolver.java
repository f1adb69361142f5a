package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.observe.access.HostNames;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Turns the hosts that somebody typed into the names that an observation has for them.
public record TargetResolver(HostNames names, ClusterState seen) {
    Map<String, Ask.Argument> resolveSlots(Map<String, Ask.Argument> slots) throws InterruptedException {
        var meant = new HashMap<String, Ask.Argument>();
        for (var slot : slots.entrySet()) {
            meant.put(slot.getKey(), resolve(slot.getValue(), slot.getKey().equals("X")));
        }
        return meant;
    }

    /// A question is about a host, so one that was seen stands for itself.
    public Optional<Target> resolveForQuestion(Optional<Target> typed) throws InterruptedException {
        if (typed.isEmpty() || seen.facts(new Address(typed.get().word())).isPresent()) {
            return typed;
        }
        var host = resolveHost(typed.get());
        return Optional.of(seen.facts(new Address(host.word())).isPresent() ? host : resolve(typed.get()));
    }

    /// `ofMembers` is false for a list of hosts, such as the spare ones.
    private Ask.Argument resolve(Ask.Argument typed, boolean ofMembers) throws InterruptedException {
        return switch (typed) {
            case Ask.ForName _ -> typed;
            case Ask.ForAddress(var address) ->
                new Ask.ForAddress(resolveAlias(address).orElse(address));
            case Ask.ForMember(var target) -> new Ask.ForMember(resolve(target));
            case Ask.ForMembers(var targets) -> {
                var all = new ArrayList<Target>();
                for (var target : targets) {
                    all.add(ofMembers ? resolve(target) : resolveHost(target));
                }
                yield new Ask.ForMembers(all);
            }
        };
    }

    private Target resolve(Target word) throws InterruptedException {
        var typed = findPod(word.word()).map(pod -> new Target(pod.value())).orElse(word);
        var host = resolveHost(typed);
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || health.members().stream().anyMatch(member -> member.name().equalsIgnoreCase(typed.word()))) {
            return host;
        }
        // The member list goes first: an entry that is left over must not be taken for the member that runs there now.
        return findEndpoint(typed)
                .filter(url -> !isOnlyOnHost(url)
                        || health.members().stream().noneMatch(member -> member.hasPeerUrlAt(url.address())))
                .flatMap(url -> memberAt(url, health))
                .map(member -> toTarget(member, health))
                .orElse(host);
    }

    private static Target toTarget(Member member, ClusterHealth.Clear health) {
        var address = new Target(member.where());
        return address.in(health, Map.of()) instanceof Target.One
                ? address
                : new Target(member.id().hex());
    }

    /// The grammar has taken off the scheme, and a port that is one of etcd's usual ones.
    private Optional<Url> findEndpoint(Target typed) {
        return findEndpoint(url -> url.isMeantBy(typed.word()))
                .or(() -> findEndpoint(url -> url.host().equalsIgnoreCase(typed.word())));
    }

    private Optional<Url> findEndpoint(Predicate<Url> fits) {
        return findUnique(endpoints().filter(url -> fits.test(url) || fits.test(names.urlToDial(url))))
                .filter(url -> findView(url).filter(seen::isMemberGuessed).isEmpty());
    }

    /// A proxy answers as a member too, so on a host with a unit its log decides.
    private Optional<Member> memberAt(Url endpoint, ClusterHealth.Clear health) {
        var answer = seen.answered().stream()
                .filter(view -> view.endpoint().equals(endpoint))
                .findFirst();
        var isOwnHost = isOnlyOnHost(endpoint) && seen.unit(endpoint.address()).isPresent();
        var byLog = findUnique(health.members().stream()
                .filter(member -> isOwnHost
                        && Whereabouts.of(seen, health.id(), member)
                                .filter(found -> found.host().equals(endpoint.address()))
                                .isPresent()));
        if (answer.isPresent()) {
            return isOwnHost ? byLog : health.member(answer.get().status().memberId());
        }
        return byLog.or(() -> findView(endpoint)
                .flatMap(view -> seen.findMemberBehind(view, health.members()))
                .filter(member -> !health.healthy(member)));
    }

    private Optional<EndpointView> findView(Url endpoint) {
        return seen.endpoints().stream()
                .filter(view -> view.endpoint().equals(endpoint))
                .findFirst();
    }

    private boolean isOnlyOnHost(Url endpoint) {
        return endpoints().filter(url -> url.host().equals(endpoint.host())).count() == 1;
    }

    private Stream<Url> endpoints() {
        return seen.endpoints().stream().map(EndpointView::endpoint);
    }

    private static <T> Optional<T> findUnique(Stream<T> candidates) {
        var all = candidates.toList();
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    private Target resolveHost(Target typed) throws InterruptedException {
        return resolveAlias(new Address(typed.word()))
                .or(() -> findEndpoint(typed).map(seen::nameOf))
                .filter(host -> !namesOtherMember(typed, host))
                .map(host -> new Target(host.value()))
                .orElse(typed);
    }

    private Optional<Address> resolveAlias(Address word) throws InterruptedException {
        var pod = findPod(word.value());
        return pod.isPresent() ? pod : names.resolveAlias(word);
    }

    /// Messages call a pod by its own name, also one that is left only in the member list.
    private Optional<Address> findPod(String word) {
        var listed = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.members().stream().map(Member::address)
                : Stream.<Address>empty();
        var podNames = PodNames.of(names.configured());
        return podNames.findPod(word, Stream.concat(listed, endpoints().map(Url::address)));
    }

    /// A member's own name may be the name of another member's host. Then the runbook decides.
    private boolean namesOtherMember(Target typed, Address host) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.members().stream()
                        .anyMatch(member -> member.name().equalsIgnoreCase(typed.word()) && !member.isAt(host));
    }
}
