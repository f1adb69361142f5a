package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.settings.ShellWords;
import java.util.List;

/// The checks of a rebuild that read volumes, as lines of its [PlanScript]. etcd's tools show the revision of a
/// database, but neither the end of a log nor its cluster. So where a run would halt, or a revision cannot be read, the
/// script asks the person, and stops unless the loss is accepted.
record VolumeComparisons(Plan plan, ClusterState seen, KubectlScript script) {

    /// Waits for the end of a pod's ephemeral container, and shows its log if it has failed.
    static final String AWAIT_SUCCESS = "q_succeeds() { q_end='.status.ephemeralContainerStatuses[] | select(.name =="
            + " $name).state.terminated'; q_retry q_pod \"$1\" \"$q_end\" \"$2\" && q_pod \"$1\" \"$q_end.exitCode =="
            + " 0\" \"$2\" >/dev/null || { q_kubectl logs \"$1\" -c \"$2\"; return 1; }; }";

    /// Takes what is given up and its revision, and then what is kept and its revision.
    private static final String COMPARE = "q_compare() { [ \"$2\" -le \"$4\" ] 2>/dev/null && return; echo \"Writes may"
            + " be lost: $1 (revision $2) is given up for $3 (revision $4). Type lose to accept that, or Enter to"
            + " stop.\"; read -r -t 600 q_word && [ \"$q_word\" = lose ] || { echo 'No data was changed. Delete no"
            + " held pod. Ask the bot to recover or restore from the newer copy, or ask diagnose.'; exit 1; }; }";

    /// `revision` is a word of the shell.
    private record Data(String name, String revision) {}

    void require(Check check) {
        switch (check) {
            case VolumeCheck.EnoughSpace space -> requireSpace(space);
            case VolumeCheck.UsableSource(var host, _, var revision) ->
                compare(new Data("the last known state", Long.toString(revision)), read(host));
            case VolumeCheck.NothingNewer(var hosts, _, var revision) ->
                hosts.forEach(host -> compare(read(host), new Data("the snapshot", Long.toString(revision))));
            case DataCheck.HoldsMost(var host, var others) -> compareAll(others, host);
            case RecoveryCheck.FurthestOfSide(var host, var sides, _) ->
                sides.stream().filter(side -> side.contains(host)).forEach(side -> compareAll(side, host));
            case RecoveryCheck.DownWithMore(_, var host, _) -> compare(findServed(), read(host));
            case DataCheck.Covered(var host) when plan.makesItAnew() -> compare(read(host), findServed());
            case Check _ -> {}
        }
    }

    private Data findServed() {
        return new Data(
                "the running cluster",
                ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        ? Long.toString(health.revision())
                        : "unknown");
    }

    private void compareAll(List<Address> others, Address kept) {
        others.forEach(other -> compare(read(other), read(kept)));
    }

    private void compare(Data givenUp, Data kept) {
        script.addOnce(COMPARE)
                .addOnce("q_compare " + ShellWords.quote(givenUp.name()) + " " + givenUp.revision() + " "
                        + ShellWords.quote(kept.name()) + " " + kept.revision());
    }

    /// The pod must be held, because a running etcd locks its database. An empty volume has the revision 0.
    private Data read(Address host) {
        var pod = podAt(host);
        var container = plan.podOn(host).orElseThrow().helper().replace(PodRepairFacts.HELPER_PREFIX, "status-");
        var tool = Version.parse(plan.versions()).map(Version::hasEtcdutl).orElse(true) ? "etcdutl" : "etcdctl";
        var variable = "q_rev" + pod.facts().ordinal();
        script.addOnce(AWAIT_SUCCESS)
                .addOnce("q_read() { q_rev=0; q_found=$(q_sh \"$1\" \"ls -d $3 $4 2>/dev/null || true\"); [ -n"
                        + " \"$q_found\" ] || return 0; q_beside \"$1\" " + container + " '.image = \"'$2'\" | .args ="
                        + " null | .command = [\"" + tool + "\", \"snapshot\", \"status\", \"-wfields\", \"'$3'\"]';"
                        + " q_succeeds \"$1\" " + container + " && q_rev=$(q_kubectl logs \"$1\" -c " + container
                        + " | grep '^\"Revision\"' | tr -dc 0-9) || q_rev=unknown; }")
                .addOnce("q_read " + pod.name() + " "
                        + pod.facts().repair().usualImage().orElseThrow() + " " + pod.dataDirectory()
                        + "/member/snap/db " + findWal(pod) + "; " + variable + "=$q_rev");
        return new Data(pod.name(), "$" + variable);
    }

    /// It also proves that the survivor has data, before any data is moved.
    private void requireSpace(VolumeCheck.EnoughSpace space) {
        script.addOnce("q_room() { q_sh \"$1\" 'test $(($(stat -f -c \"%a * %S\" '$2'))) -gt '$(($3)) || { echo \"The"
                + " volume of $1 is too full. Enlarge its claim, and ask again.\"; exit 1; }; }");
        space.survivor().map(this::podAt).ifPresent(pod -> {
            script.add(
                    "q_sh " + pod.name() + " 'cd " + pod.dataDirectory() + "; ls member/snap/db " + findWal(pod)
                            + "/*.wal' || { echo '" + pod.name() + " has no data to recover from.'; exit 1; }",
                    "q_kib() { q_sh " + pod.name() + " \"cd " + pod.dataDirectory()
                            + "; du -ck $*\" | tail -n 1 | cut -f1; }",
                    "q_db=$(q_kib member/snap/db); q_all=$(q_kib member/snap " + findWal(pod) + ")");
            requireRoom(pod, "q_all * 1024 + " + DiskSpace.forCopy(0));
        });
        var bytes = space.survivor().isPresent()
                ? "2 * q_db * 1024 + " + DiskSpace.forMember(0)
                : Long.toString(DiskSpace.forMember(space.databaseBytes()));
        space.newMembers().forEach(host -> requireRoom(podAt(host), bytes));
    }

    private void requireRoom(ObservedPod pod, String bytes) {
        script.add("q_room " + pod.name() + " " + pod.dataDirectory() + " '" + bytes + "'");
    }

    private static String findWal(ObservedPod pod) {
        var own = pod.template().walDirectory();
        return own.isEmpty() ? pod.dataDirectory() + "/member/wal" : own;
    }

    private ObservedPod podAt(Address host) {
        return ObservedPod.at(host, seen).orElseThrow();
    }
}
