package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.shell.Commands;
import java.util.Optional;

/// A plan for pods as commands that a person pastes. Each step becomes its action, and the wait or the comparison that
/// the next step depends on.
final class PlanScript {

    private final Plan plan;
    private final ClusterState seen;
    private final ObservedPod via;
    private final KubectlScript script;
    private final VolumeComparisons volumes;

    /// `via` is where etcdctl changes the members: the first member of a rebuilt cluster, or else a healthy pod.
    PlanScript(Plan plan, ObservedPod via) {
        this.plan = plan;
        this.seen = via.seen();
        this.via = via;
        this.script = new KubectlScript(podAt(firstTarget().host()));
        this.volumes = new VolumeComparisons(plan, seen, script);
    }

    /// Call it once. `snapshot` is the file that the plan sends, if any.
    KubectlScript write(Optional<Snapshot> snapshot) {
        plan.actions(PodAction.class).forEach(action -> script.requireSame(podAt(action.host())));
        snapshot.ifPresent(file -> script.add(
                "q_file=" + ShellWords.quote(file.path()),
                "[ -r \"$q_file\" ] || q_file=./${q_file##*/}",
                "[ -r \"$q_file\" ] || { echo \"Copy $q_file from the machine of the bot to here.\"; exit 1; }"));
        defineFunctions();
        tryRights();
        for (var step : plan.steps()) {

            if (step.before() instanceof PodCheck.HasClusterData learner) {
                learner.quota()
                        .ifPresent(quota -> requireQuota(podAt(learner.pod().host()), quota));
            }
            act(step.action());
            volumes.require(step.after());
            if (step.after() instanceof PodCheck check) {
                await(check);
            }
        }
        return script;
    }

    /// The first argument of each function is a pod. A new container gets the user that etcd has.
    /// The pod's version is dropped, because kubelet changes the status of a crashing pod at any moment.
    private void defineFunctions() {
        var target = firstTarget();
        var isEtcd = "select(.name == \"" + target.container() + "\")";
        script.add(
                "q_pod() { q_kubectl get pod \"$1\" -o json | jq -e --arg name \"${3-}\" \"$2\"; }",
                "q_beside() { echo \"Starting the container $2 in $1\"; q_pod \"$1\" '(.status.containerStatuses[] | "
                        + isEtcd + ".user.linux.uid) as $user | del(.metadata.resourceVersion)"
                        + " | .spec.ephemeralContainers += [.spec.containers[] | "
                        + isEtcd + " | {$name, command, args, env, envFrom, workingDir, securityContext,"
                        + " imagePullPolicy, volumeMounts: .volumeMounts | map(select(.subPath // .subPathExpr | not))}"
                        + " | .securityContext.runAsUser //= $user | '\"$3]\" \"$2\" | q_kubectl replace --raw"
                        + " \"/api/v1/namespaces/" + target.namespace()
                        + "/pods/$1/ephemeralcontainers\" -f - >/dev/null; }",
                "q_sh() { q_kubectl exec \"$1\" -c " + target.helper() + " \"${@:3}\" -- sh -ec \"$2\"; }");
    }

    private void tryRights() {
        if (plan.podOn(via.host().address()).isEmpty()) {
            script.defineEtcdctl(via);
        } else {
            script.askPassword(via);
        }
        plan.actions(PodAction.RecreatePod.class)
                .forEach(one -> script.add(
                        "q_kubectl delete --dry-run=server pod/" + one.pod().name()));
    }

    private void act(Action action) {
        switch (action) {
            case PodAction.StartInPod start when start.forcesNewCluster() -> startAlone(start);
            case PodAction.RecreatePod recreate -> recreate(recreate);
            case Action.OnHost onPod -> Commands.forPodScript(plan, onPod).forEach(script::add);
            // A preStop hook may have removed the member already.
            case Action.RemoveMember(var id) ->
                script.add(
                        "q_etcdctl member remove " + id + " || q_etcdctl member list | awk '/^" + id + ",/ {exit 1}'");
            case Action.AddLearner(var url) ->
                script.add(
                        "q_retry q_etcdctl member add " + podAt(url.address()).memberName() + " --learner --peer-urls="
                                + ShellWords.quote(url.toString()));
            // etcd refuses until the learner has caught up.
            case Action.Promote _ -> script.add("q_retry q_etcdctl member promote \"$q_id\"");
            case Action.DisarmAlarms _, Action.DisarmCorrupt _, Action.DisarmNoSpace _ ->
                script.add("q_retry q_etcdctl alarm disarm");
            // The old data stays on the volumes, and a leader that leaves costs one election.
            case Action.Look _, Action.SaveSnapshot _, Action.MoveLeader _ -> {}
            case Action.AddVoter _,
                    Action.RemoveAdded _,
                    Action.UpdatePeerUrl _,
                    Action.Compact _,
                    Action.OnKeys _,
                    Action.Defragment _ -> {
                throw new IllegalArgumentException("no repair of a pod has the action " + action);
            }
        }
    }

    /// force-new-cluster drops the uncommitted end of the log, but keeps what the database has applied from it.
    /// So etcd must take a snapshot, which joiners get in place of that log. `alarm list` goes through Raft, and
    /// so causes one.
    private void startAlone(PodAction.StartInPod start) {
        script.add(
                "q_snap() { q_sh " + via.name() + " 'ls " + via.dataDirectory()
                        + "/member/snap/*.snap 2>/dev/null | tail -n 1'; }",
                "q_old=$(q_snap)");
        Commands.forPodScript(plan, start).forEach(script::add);
        script.defineEtcdctl("q_etcdctl", via, start.container())
                .add(
                        "q_alone() { q_etcdctl alarm list && q_new=$(q_snap) && [ \"$q_new\" != \"$q_old\" ]; }",
                        "q_retry q_alone");
    }

    /// A learner refuses the request, and so may restored users. That proves just as well that etcd runs.
    private void recreate(PodAction.RecreatePod action) {
        var function = action.host().equals(via.host().address()) ? "q_etcdctl" : "q_learner";
        Commands.forPodScript(plan, action).forEach(script::add);
        script.defineEtcdctl(function, podAt(action.host()), action.pod().container())
                .addOnce("q_answers() { q_said=$(\"$1\" member list 2>&1) || { echo \"$q_said\"; [[ $q_said ="
                        + " *etcdserver:* ]]; }; }")
                .add("q_retry q_answers " + function);
    }

    private void await(PodCheck check) {
        var pod = podAt(check.pod().host());
        var name = pod.name();
        switch (check) {
            case PodCheck.ShellContainerRuns _ ->
                script.add("q_retry q_sh " + name + " 'd=" + pod.dataDirectory() + "; mkdir -p $d; cd $d; test -w .'");
            case PodCheck.Held _ -> awaitHold(pod);
            case PodCheck.Completed(_, var container) ->
                script.addOnce(VolumeComparisons.AWAIT_SUCCESS).add("q_succeeds " + name + " " + container);
            // A database lists the new member only when it has all that the cluster had at the join.
            // BusyBox's `grep -F` ends a line at NUL.
            case PodCheck.HasClusterData _ ->
                script.addOnce("q_joined() { q_id=$(q_etcdctl member list | grep -F \", started, $2, \" | cut -d, -f1)"
                                + " && q_sh \"$1\" \"tr -d '\\\\0' <$3/member/snap/db | grep -qF $q_id\"; }")
                        .add("q_retry q_joined " + name + " " + pod.memberName() + " " + pod.dataDirectory());
            case PodCheck.Ready _ -> script.add("q_retry q_kubectl wait --for=condition=Ready --timeout=0 pod/" + name);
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

    /// The learner has joined with its quota turned off.
    private void requireQuota(ObservedPod pod, long quota) {
        script.add("q_sh " + pod.name() + " 'test $(stat -c %s " + pod.dataDirectory() + "/member/snap/db) -lt " + quota
                + "' || { echo '" + pod.name()
                + " has outgrown its quota, and its restart would block all writes. Raise quota-backend-bytes"
                + " first.'; exit 1; }");
    }

    /// Before Kubernetes 1.34, nothing tells whether kubelet has seen the change.
    private void awaitHold(ObservedPod pod) {
        script.addOnce("q_stopped() { sleep 5; q_retry q_pod \"$1\" '(.status.observedGeneration //"
                        + " .metadata.generation) == .metadata.generation and all(.status | .containerStatuses[],"
                        + " .ephemeralContainerStatuses[]? | select(.name | test(\"^("
                        + pod.template().container()
                        + "$|" + PodRepairFacts.JOIN_PREFIX + ")\")); .state.running == null)'; }")
                .add("q_stopped " + pod.name());
    }

    private PodTarget firstTarget() {
        return plan.actions(PodAction.class).findFirst().orElseThrow().pod();
    }

    private ObservedPod podAt(Address host) {
        return ObservedPod.at(host, seen).orElseThrow();
    }
}
