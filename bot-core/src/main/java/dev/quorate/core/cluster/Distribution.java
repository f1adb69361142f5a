package dev.quorate.core.cluster;

import java.util.Arrays;
import java.util.Optional;

/// A distribution of Kubernetes that keeps etcd's members to itself, with its own ways to repair them.
public enum Distribution {
    K3S("k3s", "`kubectl delete node NAME`", "`k3s server --cluster-reset`"),
    RKE2("rke2", "`kubectl delete node NAME`", "`rke2 server --cluster-reset`"),
    K0S("k0s", "`k0s etcd leave --peer-address ADDRESS`", "`k0s restore BACKUP`"),
    TALOS("Talos", "`talosctl etcd remove-member ID`", "`talosctl bootstrap --recover-from SNAPSHOT`"),
    RANCHER(
            "k3s or rke2",
            "`kubectl delete node NAME`",
            "`k3s server --cluster-reset` or `rke2 server --cluster-reset`"),
    OPENSHIFT("OpenShift", "its procedure for an unhealthy etcd member", "its procedure for disaster recovery");

    private final String word;
    private final String removal;
    private final String recovery;

    Distribution(String word, String removal, String recovery) {
        this.word = word;
        this.removal = removal;
        this.recovery = recovery;
    }

    /// Finds it by the name that a `HostView.Foreign` has.
    public static Optional<Distribution> named(String word) {
        return Arrays.stream(values())
                .filter(one -> one.word.equalsIgnoreCase(word))
                .findFirst();
    }

    /// Finds it by the subject of the authority that it makes for etcd. That of k0s looks like kubeadm's.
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
        return "A node that joins its control plane becomes a member; one leaves by " + removal
                + ". Keep a copy of that node's data first: I have not compared it.";
    }

    public String recovering() {
        return "First copy etcd's data on every node, and find the newest. Then use " + recovery
                + " as its manual says: that discards all other copies.";
    }
}
