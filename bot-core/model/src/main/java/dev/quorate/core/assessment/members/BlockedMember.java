package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A member that a defragmentation blocks, whoever has started it, or one that cannot be told from such a member. It
/// answers no call of etcd's API, not even Status. It still serves its metrics, and it still votes.
public record BlockedMember(Member member, boolean certain) {
    /// Needs the members' metrics in the observation. A voter that runs and does not answer counts as blocked.
    public static List<BlockedMember> in(ClusterState seen, ClusterHealth.Clear health) {
        return health.members().stream()
                .flatMap(member -> of(seen, member)
                        .filter(blocked -> blocked.certain() || !isOfAnotherCluster(seen, health, member))
                        .stream())
                .sorted(Comparator.comparing(blocked -> !blocked.certain()))
                .toList();
    }

    /// Returns the endpoints whose metrics report a defragmentation. This needs no quorum.
    public static List<Url> endpoints(ClusterState seen) {
        return seen.endpoints().stream()
                .map(EndpointView::endpoint)
                .filter(url -> readDefragMetric(seen, url).orElse(false))
                .toList();
    }

    private static Optional<BlockedMember> of(ClusterState seen, Member member) {
        var view = seen.answeringAs(member.id())
                .<EndpointView>map(answered -> answered)
                .or(() -> findSilentEndpoint(seen, member));
        if (view.flatMap(found -> readDefragMetric(seen, found.endpoint())).orElse(false)) {
            return Optional.of(new BlockedMember(member, true));
        }
        // A flag at 0 proves nothing. Who repeats `etcdctl defrag` after its timeout queues a second one, and the end
        // of the first clears the flag.
        var isSilent = view.filter(EndpointView.Answered.class::isInstance).isEmpty();
        var mayListen = view.map(found -> mayListen(seen, found)).orElse(true);
        var mayBe = member.started()
                && member.voter()
                && isSilent
                && seen.exam().hasActivePeers(member).orElse(mayListen);
        return Optional.of(new BlockedMember(member, false)).filter(_ -> mayBe);
    }

    private static boolean isOfAnotherCluster(ClusterState seen, ClusterHealth.Clear health, Member member) {
        return seen.clusterIdOn(member.address())
                .filter(id -> !id.equals(health.id()))
                .isPresent();
    }

    private static Optional<EndpointView> findSilentEndpoint(ClusterState seen, Member member) {
        return seen.endpoints().stream()
                .filter(view -> view instanceof EndpointView.Silent && seen.isEndpointOf(member, view))
                .findFirst();
    }

    private static Optional<Boolean> readDefragMetric(ClusterState seen, Url endpoint) {
        return seen.exam().findMetric(endpoint, Metric.DEFRAGMENTING).map(value -> value > 0);
    }

    private static boolean mayListen(ClusterState seen, EndpointView view) {
        var port = seen.exam().of(view.endpoint()).orElse(Vitals.NONE).clientPort();
        return !view.isSilent(EndpointView.Silence.REFUSED)
                && !(port instanceof Contact.Refused || port instanceof Contact.Unreachable);
    }

    /// A clause.
    public String words() {
        return member.where() + (certain ? " is being defragmented" : " does not answer me, and may be defragmenting");
    }
}
