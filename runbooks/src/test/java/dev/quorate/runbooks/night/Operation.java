package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// What the operator wants to get done.
public enum Operation {
    REPLACE,
    ADD,
    MOVE,
    REMOVE,
    RECOVER,
    RESTORE,
    START,
    FIX_OWNER,
    MOUNT_DISK,
    RESTART_ONE,
    RESTART_ALL,
    DEFRAGMENT,
    FREE_SPACE,
    SNAPSHOT,
    UPGRADE,
    RENEW;

    /// The faults that give a reason for it. They do not count among the night's own.
    List<Fault> causes(Cluster cluster, int host) {
        var all = cluster.memberHosts();
        return switch (this) {
            case REPLACE -> List.of(Kind.LOSE_DISK.on(host));
            case RECOVER ->
                Stream.concat(
                                all.stream().map(Kind.KILL::on),
                                all.stream().filter(other -> other != host).map(Kind.LOSE_DISK::on))
                        .toList();
            case RESTORE -> all.stream().map(Kind.LOSE_DISK::on).toList();
            case START -> List.of(Kind.KILL.on(host));
            case FIX_OWNER -> List.of(Kind.WRONG_OWNER.on(host));
            case MOUNT_DISK -> List.of(Kind.UNMOUNT_DISK.on(host));
            case FREE_SPACE -> List.of(Kind.NO_SPACE.on(host));
            case UPGRADE -> all.stream().map(Kind.NEWER_ETCD::on).toList();
            case ADD, MOVE, REMOVE, RESTART_ONE, RESTART_ALL, DEFRAGMENT, SNAPSHOT, RENEW -> List.of();
        };
    }

    /// How many hosts take part, from 10.0.1.1 up.
    int hostsIn(Cluster cluster) {
        return this == ADD || this == MOVE ? cluster.spare() : cluster.members();
    }

    String words(Cluster cluster, int host) {
        var member = cluster.nameOf(host);
        var spare = Cluster.address(cluster.spare());
        return switch (this) {
            case REPLACE -> "replace member " + member;
            case ADD -> "add member node" + cluster.spare() + " at " + spare;
            case MOVE -> "move member " + member + " to " + spare;
            case REMOVE -> "remove member " + member;
            case RECOVER -> "recover cluster from " + member;
            case RESTORE -> "restore cluster from latest";
            case START -> "start member " + member;
            case FIX_OWNER -> "fix owner on " + member;
            case MOUNT_DISK -> "mount disk on " + member;
            case RESTART_ONE -> "restart member " + member;
            case RESTART_ALL, UPGRADE -> "restart members";
            case DEFRAGMENT -> "defragment cluster";
            case FREE_SPACE -> "free space";
            case SNAPSHOT -> "save snapshot";
            case RENEW -> "renew certificates";
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
