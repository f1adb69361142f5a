package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.remedy.PodWork;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The state that a piece of work by hand leaves behind, so that the advisor can plan the command that follows it.
/// Pure.
public record WorkForecast(ClusterState seen) {
    /// Empty for work after which etcd may start or the bot sees more. Only a new observation tells what follows then.
    public Optional<ClusterState> predict(PodWork.Effect effect) {
        var pods = effect.pods();
        return switch (effect.work()) {
            case LOOK, KEEP_VOLUME -> Optional.of(seen);
            case HOLD -> Optional.of(stopEtcd(pods));
            case PAUSE_ROLLOUT ->
                Optional.of(change(pod -> pod.withSet(
                        pod.set().withPartition(Optional.of(pod.set().firstOrdinal() + pods.size())))));
            case MAKE_PARALLEL ->
                Optional.of(change(pod -> pod.withSet(pod.set().withIsOrdered(false))));
            case PUBLISH_UNREADY ->
                Optional.of(change(pod -> pod.withSet(pod.set().withPublishesUnready(Optional.of(true)))));
            case PIN_VOLUME ->
                Optional.of(change(pod -> pods.contains(pod.name())
                        ? pod.withTemplate(pod.template().withStorage(PodStorage.CLAIM))
                        : pod));
            case REPAIR_OUTSIDE,
                    CONFIGURE_BOT,
                    NAME_IMAGE,
                    DELETE_POD,
                    RESTART_PODS,
                    FORCE_DELETE,
                    CHANGE_TEMPLATE,
                    EDIT_CHART,
                    UNDO_ROLLOUT,
                    SCALE_BACK,
                    PIN_POD,
                    REBIND_VOLUME,
                    GIVE_UP_CLAIM,
                    REMOVE_MEMBER,
                    FIX_PEER_URL,
                    MOVE_DATA,
                    RUN_PLAN,
                    MOVE_TO_NEW_SET -> Optional.empty();
        };
    }

    private ClusterState stopEtcd(List<String> pods) {
        var silenced = seen.endpoints().stream()
                .map(view -> seen.pod(seen.nameOf(view))
                                .filter(pod -> pods.contains(pod.name()))
                                .isPresent()
                        ? EndpointView.Silent.of(
                                view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "connection refused")
                        : view)
                .toList();
        var left = silenced.stream().map(view -> endServiceIfOutvoted(view, silenced));
        return change(pod -> pods.contains(pod.name()) ? hold(pod) : pod).withEndpoints(left.toList());
    }

    private static PodFacts hold(PodFacts pod) {
        var repair = pod.repair();
        var seenByKubelet = new PodRepairFacts(
                repair.helperImage(),
                repair.usualImage(),
                true,
                repair.containers(),
                repair.shellImage(),
                repair.hookScript());
        return pod.withTemplate(pod.template().withImage(PodTemplate.HELD_IMAGE))
                .withRepair(seenByKubelet)
                .withUnread(pod.unread())
                .asUnready(_ -> new PodFacts.Waiting("InvalidImageName", ""));
    }

    private static EndpointView endServiceIfOutvoted(EndpointView view, List<EndpointView> all) {
        if (!(view instanceof EndpointView.Answered own && own.isServing())) {
            return view;
        }
        var stopped = own.listedMembers().stream()
                .filter(member -> member.voter()
                        && all.stream()
                                .anyMatch(other -> other instanceof EndpointView.Silent
                                        && member.isAt(other.endpoint().address())));
        return 2 * stopped.count()
                        < own.listedMembers().stream().filter(Member::voter).count()
                ? view
                : new EndpointView.Answered(
                        own.endpoint(),
                        own.evidence(),
                        own.status(),
                        new EndpointView.NotCurrent("it has no quorum", own.listedMembers()));
    }

    private ClusterState change(UnaryOperator<PodFacts> change) {
        var after = seen;
        for (var pod : ObservedPod.all(seen).toList()) {
            var view = pod.host().view();
            var facts = view.facts().withOwner(new HostView.Pod(change.apply(pod.facts())));
            after = after.replaceHost(new HostView.Reached(view.address(), view.evidence(), facts));
        }
        return after;
    }
}
