package dev.quorate.kubernetes;

import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Probe.Result;
import dev.quorate.core.text.Amounts;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.Right;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/// Tries the needs of a plan on one pod, side by side, with access reviews and dry runs. Used once.
final class PodProber {
    private static final Result MET = new Result.Met();

    private final PodInspector inspector;
    private final PodObject pod;
    private final Requests requests;
    private final Map<Right, Future<Boolean>> reviews = new ConcurrentHashMap<>();

    PodProber(PodInspector inspector, PodObject pod, Requests requests) {
        this.inspector = inspector;
        this.pod = pod;
        this.requests = requests;
    }

    /// Whether a probe of this kind can have a result.
    static boolean isKnown(Probe probe) {
        return probe instanceof Probe.PodRights
                || probe instanceof Probe.Admission
                || probe instanceof Probe.RetainedVolume
                || isAboutVolume(probe);
    }

    private static boolean isAboutVolume(Probe probe) {
        return probe instanceof Probe.MovableData || probe instanceof Probe.Space;
    }

    Map<Probe, Result> probe(List<Probe> probes) {
        var started = new HashMap<Probe, Future<Optional<Result>>>();
        probes.forEach(probe -> started.computeIfAbsent(probe, _ -> requests.startCall(_ -> ask(probe))));
        var results = new HashMap<>(
                probeVolume(probes.stream().filter(PodProber::isAboutVolume).toList()));
        started.forEach((probe, answer) -> await(probe, answer).ifPresent(result -> results.put(probe, result)));
        return results;
    }

    /// Before an approval, nothing runs in a pod that is not held.
    private Map<Probe, Result> probeVolume(List<Probe> probes) {
        return pod.findHelper(Optional.empty())
                .filter(_ -> !probes.isEmpty() && pod.supervisor().fenced())
                .map(helper -> inspector.readIn(pod, helper, requests).probe(probes))
                .orElse(Map.of());
    }

    private Optional<Result> ask(Probe probe) throws KubernetesException {
        if (probe instanceof Probe.PodRights(var action)) {
            return Optional.of(reviewRights(action));
        }
        if (probe instanceof Probe.Admission(var action) && !pod.uid().isEmpty()) {
            inspector.dryRun(action, pod, requests);
            return Optional.of(MET);
        }
        if (probe instanceof Probe.RetainedVolume(_, var volume)) {
            return Optional.of(VolumeObject.read(volume, requests)
                    .findLoss()
                    .<Result>map(Result.Unmet::new)
                    .orElse(MET));
        }
        return Optional.empty();
    }

    /// A missing right is left to PodRights, which names them all. A pod may go while it is asked about.
    private Optional<Result> await(Probe probe, Future<Optional<Result>> answer) {
        try {
            return requests.await(answer);
        } catch (KubernetesException e) {
            var unmet = Optional.<Result>of(new Result.Unmet(e.why()));
            return switch (e.kind()) {
                case FORBIDDEN -> probe instanceof Probe.PodRights ? unmet : Optional.empty();
                case NOT_FOUND, CONFLICT -> probe instanceof Probe.Admission ? Optional.empty() : unmet;
                case NOT_ADMITTED, INVALID, BAD_REQUEST -> unmet;
                case UNAVAILABLE, UNAUTHORIZED, THROTTLED, NODE_UNREACHABLE ->
                    Optional.of(new Result.Unreached(e.why()));
            };
        }
    }

    private Result reviewRights(PodAction action) throws KubernetesException {
        var rights = listRights(action);
        var answers = rights.stream()
                .map(right -> reviews.computeIfAbsent(
                        right, _ -> requests.startCall(left -> inspector.isAllowed(right, left))))
                .toList();
        var missing = new ArrayList<String>();
        for (var at = 0; at < rights.size(); at++) {
            if (!requests.await(answers.get(at))) {
                missing.add(describe(rights.get(at)));
            }
        }
        return missing.isEmpty()
                ? MET
                : new Result.Unmet("I lack the " + Amounts.plural(missing.size(), "right", "rights") + " "
                        + Amounts.list(missing));
    }

    private static String describe(Right right) {
        return "`" + right.verb() + "` on " + right.resource()
                + (right.subresource().isEmpty() ? "" : "/" + right.subresource());
    }

    private List<Right> listRights(PodAction action) {
        return switch (action) {
            case PodAction.AddShellContainer _ ->
                List.of(onPod("patch", "ephemeralcontainers"), onPod("get", "exec"), onPod("create", "exec"));
            case PodAction.HoldPod _, PodAction.HoldLostPod _ -> List.of(onPod("patch", ""));
            case PodAction.DiscardSnapshot _, PodAction.LockVolume _ ->
                List.of(onPod("get", "exec"), onPod("create", "exec"));
            case PodAction.StartInPod _, PodAction.RunRestoreTool _ -> List.of(onPod("patch", "ephemeralcontainers"));
            case PodAction.RecreatePod _, PodAction.ReleasePod _ -> List.of(onPod("delete", ""));
            case PodAction.AbandonVolume abandon ->
                List.of(
                        onPod("delete", ""),
                        new Right(pod.namespace(), "delete", "persistentvolumeclaims", "", abandon.claim()),
                        new Right("", "get", "persistentvolumes", "", abandon.volume()));
        };
    }

    private Right onPod(String verb, String subresource) {
        return new Right(pod.namespace(), verb, "pods", subresource, pod.name());
    }
}
