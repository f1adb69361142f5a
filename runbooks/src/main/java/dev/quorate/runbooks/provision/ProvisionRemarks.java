package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the user of the files must know: the order of steps, how long the files are valid, and what is missing.
///
/// - `own`: the member that was already added for this host
record ProvisionRemarks(
        ClusterState seen,
        NewHost host,
        Optional<Member> own,
        List<SchemeAndPort> clientPorts,
        List<SchemeAndPort> peerPorts) {
    List<String> toList() {
        var validity = "These files match the member list at " + seen.at().truncatedTo(ChronoUnit.SECONDS)
                + ". If a member is added or removed, render them again.";
        var firstStart = "initial_cluster and its state only apply to the first start with an empty data"
                + " directory. Once that directory holds a write-ahead log (WAL), etcd ignores them.";
        return Stream.concat(Stream.of(explainHowToAdd(), validity, firstStart), explainTls().stream())
                .toList();
    }

    private String explainHowToAdd() {
        return own.map(member -> "Member " + member.id() + " was added for " + host.address()
                        + " and has never started: it is this host, and its name will be " + host.name() + ".")
                .orElse("Put the files on the host. " + Remedy.describeAddHost(host.address(), seen.name())
                        + " Then say "
                        + BotCommand.add(host.name(), host.address()) + " in a room of "
                        + seen.name() + ", which starts it as a learner. If etcd starts earlier, it exits with"
                        + " `member count is unequal`.");
    }

    private boolean usesTls() {
        return Stream.concat(clientPorts.stream(), peerPorts.stream()).anyMatch(SchemeAndPort::isSecure);
    }

    private List<String> explainTls() {
        return usesTls()
                ? List.of("In each file, replace <..._FILE> with a path and <..._CLIENT_CERT_AUTH> with"
                        + " true or false, as on the other members. The certificates must name "
                        + host.address()
                        + ". Peer certificates must allow both server and client authentication.")
                : List.of();
    }

    List<String> forContainerLinux() {
        return usesTls()
                ? List.of("Container Linux mounts only one directory of certificates into etcd's"
                        + " container: /etc/ssl/certs. To use another one, put"
                        + " Environment=\"ETCD_SSL_DIR=DIRECTORY\" into a drop-in.")
                : List.of();
    }
}
