package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands for the actions on one pod of a plan.
///
/// - `usesFunctions`: whether they are part of a script that defines `q_kubectl`, `q_sh` and `q_beside`. Otherwise
///   each line is read by itself. kubectl has no command that copies a container, so that is then a comment
record PodCommands(
        PodTarget pod, Optional<String> dataDirectory, Optional<String> walDirectory, boolean usesFunctions) {
    private static final String UNLOCK = "[ ! -f proxy ] || rm proxy";

    /// The first process of a container ignores TERM unless it has a trap, and would delay the pod's deletion.
    private static final List<String> IDLE = List.of("sh", "-c", "trap exit TERM; sleep 86400 & wait");

    static PodCommands inPlan(Plan plan, PodTarget pod, boolean usesFunctions) {
        var focus = plan.focus().stream()
                .filter(one -> one.address().equals(pod.host()))
                .findFirst();
        var wal = focus.map(HostFocus::walDirectory).filter(path -> !path.isEmpty());
        return new PodCommands(pod, focus.map(HostFocus::dataDirectory), wal, usesFunctions);
    }

    /// Empty for an action that no tool can do in a pod.
    List<String> of(Action.OnHost action) {
        return switch (action) {
            case PodAction onPod -> changePod(onPod);
            case Action.SetAside(_, var data, var suffix) ->
                changeVolume(
                        data,
                        "for f in " + listData() + " member_id ../member_removal.log; do [ ! -e $f ] || mv $f $f."
                                + suffix + "; done");
            case Action.CopyData(_, var data, var suffix) ->
                changeVolume(data, "for f in " + listData() + "; do cp -a $f $f." + suffix + "; done");
            // containerd ends the input when the output is closed, as by a shell whose last command redirects it.
            case Action.SendSnapshot(_, var file, var sha256, var data, var name) ->
                List.of(inHelper(
                                command("cd", data) + "; cat >" + name + "; sync; echo \"" + sha256 + "  " + name
                                        + "\" | sha256sum -c",
                                " -i")
                        + " <" + (usesFunctions ? ScriptLines.SNAPSHOT : ShellWords.quoteAlways(file)));
            case Action.RestoreData restore -> moveIntoPlace(restore);
            case Action.OnHost _ -> List.of();
        };
    }

    private List<String> changePod(PodAction action) {
        return switch (action) {
            case PodAction.AddShellContainer add ->
                addContainer(pod.helper(), add.image(), List.of(setCommand(IDLE), ".imagePullPolicy = null"));
            case PodAction.RunRestoreTool run ->
                addContainer(run.container(), run.image(), List.of(setCommand(run.command())));
            case PodAction.StartInPod start ->
                afterUnlock(addContainer(start.container(), start.image(), listEdits(start)));
            case PodAction.LockVolume(_, var data, var isLocked) ->
                changeVolume(data, isLocked ? "touch proxy" : UNLOCK);
            case PodAction.DiscardSnapshot(_, var restore) ->
                changeVolume(restore.dataDirectory(), command("rm -rf", restore.stagingDirectory()));
            case PodAction.HoldPod _, PodAction.HoldLostPod _ ->
                List.of(kubectl("set image pod/" + pod.name() + " " + pod.container() + "=" + PodTemplate.HELD_IMAGE));
            case PodAction.RecreatePod _ -> afterUnlock(List.of(deletePod()));
            case PodAction.ReleasePod _ -> List.of(deletePod());
            case PodAction.AbandonVolume abandon ->
                List.of(
                        kubectl("delete pvc " + abandon.claim() + " --wait=false"),
                        kubectl("delete pod " + pod.name() + " --force --grace-period=0"));
        };
    }

    private String deletePod() {
        return kubectl("delete pod " + pod.name() + " --timeout=10m");
    }

    private List<String> afterUnlock(List<String> start) {
        return Stream.concat(
                        dataDirectory.stream().flatMap(data -> changeVolume(data, UNLOCK).stream()), start.stream())
                .toList();
    }

    private List<String> moveIntoPlace(Action.RestoreData restore) {
        var staging = restore.stagingDirectory();
        var moveWal = walDirectory.map(wal -> command("mv", staging + "/member/wal", wal) + "; ");
        return changeVolume(
                restore.dataDirectory(),
                moveWal.orElse("") + command("mv", staging + "/member", ".") + command("; rmdir", staging));
    }

    private String listData() {
        return walDirectory.map(wal -> wal + " member").orElse("member");
    }

    private static List<String> listEdits(PodAction.StartInPod start) {
        var edits = new ArrayList<String>();
        if (!start.command().isEmpty()) {
            edits.add(setCommand(start.command()));
        }
        start.variables()
                .forEach((name, value) ->
                        edits.add(".env += [{name: " + toJson(name) + ", value: " + toJson(value) + "}]"));
        start.flags().forEach(flag -> edits.add(".args += [" + toJson(flag) + "]"));
        if (start.rewritesState()) {
            edits.add("(.command, .args | arrays[]) |= gsub(\"(?<f>initial-cluster-state\\\\W+)new\"; .f +"
                    + " \"existing\")");
        }
        return edits;
    }

    private static String setCommand(List<String> words) {
        return words.stream()
                .map(PodCommands::toJson)
                .collect(Collectors.joining(", ", ".args = null | .command = [", "]"));
    }

    /// `edits` are filters of jq, for a copy of etcd's container.
    private List<String> addContainer(String name, String image, List<String> edits) {
        var filter =
                ".image = " + toJson(image) + edits.stream().map(" | "::concat).collect(Collectors.joining());
        return List.of(
                usesFunctions
                        ? "q_beside " + pod.name() + " " + name + " " + ShellWords.quoteAlways(filter)
                        : "# add the ephemeral container " + name + " to " + pod.name() + ": like " + pod.container()
                                + ", with " + filter);
    }

    private List<String> changeVolume(String directory, String script) {
        return List.of(inHelper(command("cd", directory) + "; " + script + "; sync", ""));
    }

    String inHelper(String script, String flags) {
        return usesFunctions
                ? "q_sh " + pod.name() + " " + ShellWords.quoteAlways(script) + flags
                : kubectl("exec " + pod.name() + " -c " + pod.helper() + flags + " -- sh -ec "
                        + ShellWords.quoteAlways(script));
    }

    private String kubectl(String arguments) {
        return (usesFunctions ? "q_kubectl " : "kubectl -n " + pod.namespace() + " ") + arguments;
    }

    private static String toJson(String text) {
        return TextNode.valueOf(text).toString();
    }
}
