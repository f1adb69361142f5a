package dev.quorate.core.cluster.hosts;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A Kubernetes distribution that manages etcd's members itself and has its own repair procedures.
public enum Distribution {
    K3S(
            "k3s",
            "`kubectl delete node NAME`",
            resetCommand("k3s", ""),
            resetCommand("k3s", " --cluster-reset-restore-path=SNAPSHOT")),
    RKE2(
            "rke2",
            K3S.removeCommand,
            resetCommand("rke2", ""),
            resetCommand("rke2", " --cluster-reset-restore-path=SNAPSHOT")),
    K0S("k0s", "`k0s etcd leave --peer-address ADDRESS`", "`k0s restore ARCHIVE` with an archive of `k0s backup`"),
    TALOS(
            "Talos",
            "`talosctl -n NODE etcd leave`, or, if the node is broken, with `talosctl -n HEALTHY-NODE etcd"
                    + " remove-member ID`",
            "`talosctl -n NODE bootstrap --recover-from=DB --recover-skip-hash-check` with a copy of that node's"
                    + " /var/lib/etcd/member/snap/db",
            "`talosctl -n NODE bootstrap --recover-from=SNAPSHOT`"),
    RANCHER(
            "k3s or rke2",
            K3S.removeCommand,
            K3S.recoverCommand + " or " + RKE2.recoverCommand,
            K3S.restoreCommand + " or " + RKE2.restoreCommand),
    OPENSHIFT(
            "OpenShift",
            "the procedure \"Replacing an unhealthy etcd member\"",
            "`/usr/local/bin/quorum-restore.sh` on that node, if its release has that script,",
            "`/usr/local/bin/cluster-restore.sh FOLDER` with a backup of `cluster-backup.sh`");

    private final String word;
    private final String removeCommand;
    private final String recoverCommand;
    private final String restoreCommand;

    Distribution(String word, String removeCommand, String restoreCommand) {
        this(word, removeCommand, restoreCommand, restoreCommand);
    }

    Distribution(String word, String removeCommand, String recoverCommand, String restoreCommand) {
        this.word = word;
        this.removeCommand = removeCommand;
        this.recoverCommand = recoverCommand;
        this.restoreCommand = restoreCommand;
    }

    private static String resetCommand(String program, String more) {
        return "`" + program + " server --cluster-reset" + more + "`";
    }

    /// Finds it by the name that a `HostView.Foreign` has.
    public static Optional<Distribution> named(String word) {
        return Arrays.stream(values())
                .filter(one -> one.word.equalsIgnoreCase(word))
                .findFirst();
    }

    /// One host is enough to identify the distribution for all, including those that are down.
    public static Optional<Distribution> detect(List<HostView> hosts) {
        return hosts.stream()
                .flatMap(host -> host.seen().stream())
                .flatMap(facts -> facts.owner() instanceof HostView.Foreign(var name, _)
                        ? named(name).stream()
                        : Stream.empty())
                .findFirst();
    }

    /// Finds a distribution by the subject of the CA that it creates for etcd. The CA of k0s looks like kubeadm's.
    public static Optional<Distribution> signing(String subject) {
        if (subject.equals("O=etcd")) {
            return Optional.of(TALOS);
        }
        return subject.matches("CN=etcd-server-ca@\\d+")
                ? Optional.of(RANCHER)
                : Optional.of(OPENSHIFT).filter(_ -> subject.contains("etcd-signer"));
    }

    public String word() {
        return word;
    }

    public String changingMembers() {
        return "A node becomes a member when it joins the control plane. Remove a member with " + removeCommand
                + ". Keep a copy of that node's data first: I have not checked that the other members have all of it.";
    }

    public String recovering() {
        return describeManualRecovery(recoverCommand);
    }

    /// Its own way to do what this runbook was asked for.
    public String instead(String runbook, boolean quorum) {
        if (Set.of("start-member", "mount-disk", "fix-owner").contains(runbook)) {
            return "Repair that node by hand, and start its service there. etcd starts with it.";
        }
        if (runbook.equals("renew-certificates")) {
            return word + " creates etcd's certificates itself. Rotate them as its manual says.";
        }
        if (!quorum) {
            return "If most members are gone for good: "
                    + describeManualRecovery(runbook.equals("restore-cluster") ? restoreCommand : recoverCommand);
        }
        return switch (runbook) {
            case "restart-member" ->
                word + " restarts etcd together with its node. Reboot that node while all others are healthy.";
            case "restart-members" ->
                word
                        + " restarts etcd together with its node. Reboot one node at a time, the leader last, and wait"
                        + " until all are healthy before the next.";
            case "recover-cluster" -> "The cluster has its quorum, so there is nothing to recover.";
            case "restore-cluster" ->
                "The cluster has its quorum, and a restore loses all that was written since the snapshot. "
                        + describeManualRecovery(restoreCommand);
            default -> changingMembers();
        };
    }

    private static String describeManualRecovery(String command) {
        return "First copy etcd's data on every node to a safe place, and find the newest copy. Then use " + command
                + " as the distribution's manual says. That procedure deletes etcd's data on the other nodes, and may"
                + " also need an empty data directory on the node where you run it.";
    }
}
