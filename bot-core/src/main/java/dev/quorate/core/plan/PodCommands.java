package dev.quorate.core.plan;

import dev.quorate.core.cluster.PodTemplate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What [Commands] shows for the steps on a pod. kubectl has no command that copies a container, so those are
/// comments.
final class PodCommands {
    private PodCommands() {}

    static List<String> of(PodAction action) {
        var pod = action.pod();
        return switch (action) {
            case PodAction.AddShellContainer add ->
                List.of("# add the ephemeral container " + pod.helper() + " to " + pod.name() + ": the image "
                        + add.image() + ", with etcd's user and its data volume");
            case PodAction.RunRestoreTool run ->
                List.of("# add the ephemeral container " + run.container() + " to " + pod.name() + ": "
                        + String.join(" ", run.command()));
            case PodAction.DiscardSnapshot(_, var restore) ->
                List.of(inHelper(pod) + "rm -rf " + restore.stagingDirectory());
            case PodAction.HoldPod _, PodAction.HoldLostPod _ ->
                List.of(kubectl(
                        pod, "set image pod/" + pod.name() + " " + pod.container() + "=" + PodTemplate.HELD_IMAGE));
            case PodAction.StartInPod start ->
                List.of("# add the ephemeral container " + start.container() + " to " + pod.name() + ": a copy of "
                        + pod.container() + " with the image " + start.image() + " and " + describeSettings(start));
            case PodAction.RecreatePod _, PodAction.ReleasePod _ -> List.of(kubectl(pod, "delete pod " + pod.name()));
            case PodAction.AbandonVolume abandon ->
                List.of(
                        kubectl(pod, "delete pvc " + abandon.claim() + " --wait=false"),
                        kubectl(pod, "delete pod " + pod.name() + " --force --grace-period=0"));
        };
    }

    static List<String> of(PodCheck check) {
        return List.of(kubectl(check.pod(), "get pod " + check.pod().name()));
    }

    /// Returns what comes before a command that works on the pod's volume.
    static String inHelper(PodTarget pod) {
        return kubectl(pod, "exec " + pod.name() + " -c " + pod.helper() + " -- ");
    }

    private static String describeSettings(PodAction.StartInPod start) {
        var variables = start.variables().entrySet().stream().map(one -> one.getKey() + "=" + one.getValue());
        var rewritten = start.rewritesState() ? Stream.of("--initial-cluster-state=existing") : Stream.<String>empty();
        return Stream.of(variables, start.command().stream(), start.flags().stream(), rewritten)
                .flatMap(settings -> settings)
                .collect(Collectors.joining(" "));
    }

    private static String kubectl(PodTarget pod, String arguments) {
        return "kubectl -n " + pod.namespace() + " " + arguments;
    }
}
