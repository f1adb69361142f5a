package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.keys.Clients;

/// Names the clients to restart after a rollback, whoever has made it. Their caches still hold the newer data.
public record ClientRestarts(Clients clients) {
    public static final String KUBERNETES = "kube-apiserver, kube-controller-manager, kube-scheduler and the kubelets";

    private static final String PATRONI = "Patroni if it uses an etcd password, or if PostgreSQL stays read-only.";

    /// For a reader who may not keep the rollback, or has not made it yet.
    public String explain() {
        return "After a restore or a rollback, restart " + listClients();
    }

    public String advise() {
        return "Restart " + listClients();
    }

    private String listClients() {
        if (clients.kubernetes()) {
            return KUBERNETES + "." + (clients.hasPatroni() ? " Restart " + PATRONI : "");
        }
        return clients.hasPatroni()
                ? PATRONI
                : "every client that watches or caches keys, such as kube-apiserver and the kubelets.";
    }
}
