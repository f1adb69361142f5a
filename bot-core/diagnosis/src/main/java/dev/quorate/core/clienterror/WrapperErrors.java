package dev.quorate.core.clienterror;

import static dev.quorate.core.clienterror.ClientError.Kind.OUTAGE;
import static dev.quorate.core.clienterror.ClientError.Kind.REQUEST;
import static dev.quorate.core.clienterror.ClientError.Kind.SPECIFIC;
import static dev.quorate.core.clienterror.ClientError.Kind.VAGUE;

import java.util.List;

/// What Kubernetes, Patroni and etcd's own log say in their own words, where they do not quote an error of the API.
final class WrapperErrors {
    static final List<ClientError> ALL = List.of(
            ClientError.of(
                    "Request entity too large",
                    SPECIFIC,
                    "kube-apiserver refuses a request above 3 MiB, and a proxy in front of it may have a lower limit."
                            + " The request never reached etcd, so no setting of etcd helps.",
                    "Make the object smaller, or keep its data in a volume."),
            ClientError.of(
                            "Too long: must have at most",
                            SPECIFIC,
                            "kube-apiserver limits a ConfigMap or a Secret to 1 MiB, annotations to 256 KiB, and other"
                                    + " fields too. No setting of etcd changes that.",
                            "Make the field smaller. If it is the annotations, `kubectl apply --server-side` avoids"
                                    + " the copy of the object in them.")
                    .or("Too long: may not be more than"),
            ClientError.of(
                            "too old resource version",
                            SPECIFIC,
                            "A Kubernetes client wanted to continue a watch or a list from a version that"
                                    + " kube-apiserver or etcd no longer keeps. No data is lost.",
                            "The client must list the objects again. Controllers do that by themselves, so an"
                                    + " occasional message is harmless.")
                    .or(
                            "The resourceVersion for the provided watch is too old",
                            "The resourceVersion for the provided list is too old",
                            "The provided continue parameter is too old")
                    .withShownFacts(ClusterFact.REVISIONS),
            ClientError.of(
                            "Too large resource version",
                            SPECIFIC,
                            "A Kubernetes client asked for a version that kube-apiserver has not seen yet. Its cache"
                                    + " lags, or etcd was restored to an older state.",
                            "If the error stays, restart that client. After a restore, restart each kube-apiserver,"
                                    + " the controllers and the kubelets.")
                    .withShownFacts(ClusterFact.REVISIONS)
                    .causedBy(
                            "revision-went-back",
                            "data-ahead",
                            "split-cluster",
                            "cluster-of-its-own",
                            "data-differs",
                            "follower-lagging"),
            ClientError.of(
                            "the object has been modified",
                            REQUEST,
                            "Somebody else changed the Kubernetes object after the client had read it, so nothing was"
                                    + " written.",
                            "Read the object again, and repeat the change.")
                    .onlyAs("the object has been modified; please apply your changes"),
            ClientError.of(
                            "Unable to connect to the server: x509",
                            SPECIFIC,
                            "kubectl does not accept the certificate of kube-apiserver. That is not a certificate of"
                                    + " etcd.",
                            "Check kube-apiserver's certificate and the CA in your kubeconfig. With kubeadm, run"
                                    + " `kubeadm certs check-expiration`, which lists etcd's certificates too.")
                    .onlyAs("x509: certificate & Unable to connect to the server"),
            ClientError.of(
                            "The connection to the server was refused",
                            OUTAGE,
                            "kubectl could not connect to kube-apiserver. kube-apiserver does not start while it"
                                    + " cannot reach etcd.",
                            "Check the address in your kubeconfig: without one, kubectl calls localhost:8080. Then"
                                    + " read kube-apiserver's log, and paste its last error.")
                    .onlyAs(
                            "was refused - did you specify the right host or port",
                            "connection refused & Unable to connect to the server")
                    .causedBy("certificate-expired"),
            ClientError.of(
                            "etcd failed: reason withheld",
                            VAGUE,
                            "The health check of kube-apiserver got no answer from etcd in time.",
                            "Read kube-apiserver's log, and paste its error about etcd.")
                    .or("etcd-readiness failed: reason withheld")
                    .withShownFacts(ClusterFact.LEADER)
                    .causedBy("certificate-expired", "new-connections-fail"),
            ClientError.of(
                            "Timeout: request did not complete within",
                            VAGUE,
                            "kube-apiserver gave up on the request. A slow etcd can cause that, and so can an"
                                    + " admission webhook. A write may have been applied all the same.",
                            "Read kube-apiserver's log for the time of the request.")
                    .or("the server was unable to return a response in the time allotted")
                    .withShownFacts(ClusterFact.LEADER),
            ClientError.of(
                            "CommonName of client sending a request against gateway",
                            SPECIFIC,
                            "etcd has authentication on, and its JSON gateway refuses every client certificate that"
                                    + " has a common name. Patroni and curl use the gateway, and etcdctl does not.",
                            "Give this client a certificate without a common name, and the name and password of an"
                                    + " etcd user.")
                    .withShownFacts(SettingFact.CLIENT_CERT_AUTH),
            ClientError.of(
                            "Host header was unrecognized",
                            SPECIFIC,
                            "etcd refused an HTTP request, because the name that the client called is not in"
                                    + " host-whitelist.",
                            "Call etcd by a name in that list, or use TLS.")
                    .orChange("Otherwise add the name to host-whitelist on every member."),
            ClientError.of(
                            "DCS is not accessible",
                            VAGUE,
                            "Patroni could not read or renew its keys in etcd in time. A primary then demotes itself,"
                                + " unless Patroni's failsafe_mode is on. Do not promote PostgreSQL by hand: that can"
                                + " give you two primaries.",
                            "Paste the lines above it in Patroni's log, which have the cause. Check that Patroni has"
                                    + " the endpoints of all members.")
                    .or(
                            "Etcd is not responding properly",
                            "Error communicating with DCS",
                            "No more machines in the cluster",
                            "EtcdConnectionFailed",
                            "Failed to get list of machines",
                            "failed to update leader lock",
                            "waiting on etcd & INFO")
                    .withShownFacts(ClusterFact.ENDPOINTS)
                    .causedBy(
                            "client-url-wrong",
                            "gateway-off",
                            "new-connections-fail",
                            "certificate-expired",
                            "quota-exceeded"),
            ClientError.of(
                            "no space left on device",
                            SPECIFIC,
                            "A disk had no free space or no free inodes. That is not etcd's quota.",
                            "Check the disks of the machine that logged it. Do not delete any of etcd's own files.")
                    .causedBy("disk-full", "disk-almost-full"),
            ClientError.of(
                            "slow fdatasync",
                            OUTAGE,
                            "The disk took more than a second to sync etcd's write-ahead log. Every write waits for"
                                    + " that.",
                            "Look for other work on that disk at the time of the line, such as a backup.")
                    .or("wal: sync duration of"),
            ClientError.of(
                            "failed to send out heartbeat on time",
                            OUTAGE,
                            "The leader was late with a heartbeat, usually because its disk or its CPU stalled. Longer"
                                    + " delays cause an election.",
                            "A rare line is harmless. Otherwise look for other work on the leader's disk and CPU at"
                                    + " that time.")
                    .withShownFacts(ClusterFact.LEADER, SettingFact.HEARTBEAT_INTERVAL),
            ClientError.of(
                            "apply request took too long",
                            VAGUE,
                            "A request took longer than etcd's warning threshold, which is 100 ms by default. Large"
                                    + " reads and a slow disk cause that.",
                            "A rare line is harmless. The line names the keys, which tells you the client.")
                    .or("took too long & read-only range request"));

    private WrapperErrors() {}
}
