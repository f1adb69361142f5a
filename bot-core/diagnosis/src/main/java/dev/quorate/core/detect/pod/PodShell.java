package dev.quorate.core.detect.pod;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.shell.MemberShell;
import dev.quorate.core.shell.ScriptLines;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The commands of a plan's script for the pods of a StatefulSet. They call the functions of `pods.bash`.
record PodShell(Plan plan, ClusterState seen) implements MemberShell {

    /// A snapshot would be lost with its container. The old data stays on the volumes.
    @Override
    public boolean prepareCall(Step step, ScriptLines script) {
        return step.action().as(Action.SaveSnapshot.class).isEmpty();
    }

    @Override
    public Outcome addAction(Step step, Action.OnHost action, ScriptLines script) {
        if (step.before() instanceof PodCheck.HasClusterData(var learner, _, _, var quota)
                && quota.isPresent()) {
            script.run(inData("q_below_quota", podAt(learner.host())) + " " + quota.get());
        }
        var pod = podAt(action.host());
        var startsAlone = action instanceof PodAction.StartInPod start && start.forcesNewCluster();
        script.requireFirst(command("q_same", pod.name(), KubectlScript.uid(pod)));
        if (startsAlone) {
            script.run(inData("q_note_snap", pod));
        }
        action.as(Action.SendSnapshot.class).ifPresent(send -> script.findFile(send.fileName()));
        Commands.forPodScript(plan, action).forEach(script::run);
        if (startsAlone) {
            script.await(command(inData("q_has_new_snap", pod), toFlag(pod)));
        }
        if (action instanceof PodAction.RecreatePod) {
            script.requireFirst(command("q_kubectl delete --dry-run=server", "pod/" + pod.name()));
            script.await(command("answers", toFlag(pod)));
        }
        return Outcome.ADDED;
    }

    @Override
    public boolean addWait(Check check, Url via, ScriptLines script) {
        switch (check) {
            case PodCheck onPod -> await(onPod, via, script);
            case VolumeCheck.EnoughSpace space -> requireSpace(space, script);
            // The commands of the step fail if their files are not as planned.
            case HostCheck _ -> {}
            // A rebuild compares the revisions. There is no script for a replacement if the data is in doubt.
            case DataCheck.Covered _ -> {}
            case Check _ -> {
                return false;
            }
        }
        return true;
    }

    private void await(PodCheck check, Url via, ScriptLines script) {
        var pod = podAt(check.pod().host());
        var data = pod.dataDirectory();
        switch (check) {
            case PodCheck.ShellContainerRuns _ ->
                script.await(command("q_sh", pod.name(), command("mkdir -p", data) + command("; test -w", data)));
            case PodCheck.Held _ -> script.run(command("q_stopped", pod.name()));
            case PodCheck.Completed(_, var container) -> script.run(command("q_succeeds", pod.name(), container));
            case PodCheck.HasClusterData _ ->
                script.await(command("q_joined", pod.name(), pod.memberName(), data, "--endpoints=" + via));
            case PodCheck.Ready _ ->
                script.await(command("q_kubectl wait --for=condition=Ready --timeout=0", "pod/" + pod.name()));
            case PodCheck.HoldSet _,
                    PodCheck.Discarded _,
                    PodCheck.VolumeLocked _,
                    PodCheck.Recreated _,
                    PodCheck.Released _,
                    PodCheck.ScriptEnded _,
                    PodCheck.Abandoned _,
                    PodCheck.HasNewVolume _ -> {}
        }
    }

    /// It also proves that the survivor has data, before any data is moved.
    private void requireSpace(VolumeCheck.EnoughSpace space, ScriptLines script) {
        var survivor = space.survivor().map(this::podAt);
        survivor.ifPresent(pod -> {
            script.run(command(inData("q_has_data", pod), findWal(pod)));
            script.run(command(
                    inData("q_room", pod) + " " + DiskSpace.forCopy(0),
                    pod.name(),
                    "1",
                    pod.dataDirectory() + "/member/snap",
                    findWal(pod)));
        });
        var bytes = survivor.map(pod -> command(" " + DiskSpace.forMember(0), pod.name(), "2", findDatabase(pod)))
                .orElse(" " + DiskSpace.forMember(space.databaseBytes()));
        space.newMembers().forEach(host -> script.run(inData("q_room", podAt(host)) + bytes));
    }

    @Override
    public Optional<String> readRevision(Address member) {
        var pod = podAt(member);
        var tool = Version.parse(plan.versions()).map(Version::hasEtcdutl).orElse(true) ? "etcdutl" : "etcdctl";
        return pod.facts()
                .repair()
                .usualImage()
                .map(image -> command("q_revision", pod.name(), image, tool, findDatabase(pod), findWal(pod)));
    }

    @Override
    public String nameOf(Address member) {
        return podAt(member).name();
    }

    @Override
    public Optional<Url> findEndpoint(Seat seat) {
        return ObservedPod.all(seen)
                .filter(pod -> pod.host().address().equals(seat.address())
                        || (seat.address() + ".").startsWith(pod.name() + "."))
                .map(KubectlScript::findEndpoint)
                .findFirst();
    }

    /// A script stays in the channel, and kubectl may point at another cluster with the same names. That cluster has
    /// a progress of its own, and so begins with the checks of the pods.
    @Override
    public void define(List<Url> endpoints, ScriptLines script) {
        var target = plan.actions(PodAction.class).findFirst().orElseThrow().pod();
        var set = podAt(target.host()).set();
        var pods = ObservedPod.all(seen).toList();
        script.define("q_kubectl() { " + set.kubectl("\"$@\"") + "; }");
        script.define(
                command("progress+=-$(q_kubectl get statefulset", set.name().name(), "-o", "jsonpath={.metadata.uid}")
                        + ")");
        script.define(String.join(
                " ",
                "q_namespace=" + ShellWords.quote(target.namespace()),
                "q_etcd=" + ShellWords.quote(target.container()),
                "q_helper=" + ShellWords.quote(target.helper()),
                "q_status=" + ShellWords.quote(target.helper().replace(PodRepairFacts.HELPER_PREFIX, "status-")),
                "q_join=" + ShellWords.quote(PodRepairFacts.JOIN_PREFIX)));
        script.define(
                command("q_endpoints=(", pods.stream().map(PodShell::toFlag).toArray(String[]::new)) + " )");
        script.define(pods.stream()
                .map(pod -> "    " + ShellWords.quote(toFlag(pod)) + ") q_etcdctl " + pod.name()
                        + KubectlScript.toFlags(pod) + " \"${@:2}\" ;;\n")
                .collect(Collectors.joining(
                        "", "call_pod() {\n  case $1 in\n", "    *) fail \"No pod answers at $1.\" ;;\n  esac\n}")));
        script.include("pods.bash");
        if (plan.start().quorum().holds()) {
            // Only root may list the users, and change the members.
            seen.servingEndpoints().stream()
                    .limit(1)
                    .forEach(view -> script.requireFirst(
                            command("repeat etcdctl", "--endpoints=" + view.endpoint(), "user", "list")));
        }
    }

    private static String toFlag(ObservedPod pod) {
        return "--endpoints=" + KubectlScript.findEndpoint(pod);
    }

    private static String inData(String function, ObservedPod pod) {
        return command(function, pod.name(), pod.dataDirectory());
    }

    private static String findDatabase(ObservedPod pod) {
        return pod.dataDirectory() + "/member/snap/db";
    }

    private static String findWal(ObservedPod pod) {
        var own = pod.template().walDirectory();
        return own.isEmpty() ? pod.dataDirectory() + "/member/wal" : own;
    }

    private ObservedPod podAt(Address host) {
        return ObservedPod.at(host, seen).orElseThrow();
    }
}
