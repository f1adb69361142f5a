package dev.quorate.runbooks.shapes;

import dev.quorate.core.rehearsal.SimulatedAdministrator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A reason to ask for a runbook, and what must be true when it is done.
enum Occasion {
    REPLACE,
    REPLACE_SEVERAL,
    ADD,
    ADD_SEVERAL,
    PROMOTE,
    PROMOTE_PROXY,
    REMOVE,
    MOVE,
    RECOVER,
    RECOVER_STOPPED,
    RESTORE,
    RESTORE_LOST,
    RESTORE_KEYS,
    REVERT_KEYS,
    RESTART,
    RESTART_ALL,
    SAVE,
    DEFRAGMENT,
    DEFRAGMENT_ALL,
    FREE_SPACE,
    RENEW,
    START,
    STOP,
    MOUNT,
    FIX_OWNER,
    FIX_PEER_URL,
    MOVE_LEADER,
    ACCEPT_LOSS;

    private static final long MIB = 1 << 20;
    private static final List<String> KEYS = List.of("/shop/1", "/shop/2");

    /// Makes the reason true, and returns the command.
    String arrange(Site site) {
        var machines = site.machines;
        var target = machines.address(site.target);
        var spare = machines.address(site.target + 1);
        return switch (this) {
            case REPLACE -> {
                machines.destroyData(site.target);
                yield "replace member " + target;
            }
            case REPLACE_SEVERAL -> {
                var dead = site.target == 5 ? List.of(4, 5) : List.of(site.target);
                dead.forEach(machines::destroyData);
                yield "replace members "
                        + dead.stream()
                                .map(one -> machines.address(one).value())
                                .collect(Collectors.joining(","));
            }
            case ADD -> "add member node" + (site.target + 1) + " at " + spare;
            case ADD_SEVERAL -> "add members " + spare + "," + machines.address(site.target + 2);
            case PROMOTE -> {
                if (site.target > 1) {
                    machines.makeLearner(site.target);
                }
                yield "promote member " + target;
            }
            case PROMOTE_PROXY -> {
                machines.makeProxy(site.target + 1);
                yield "promote proxy " + spare;
            }
            case REMOVE -> "remove member " + target;
            case MOVE -> "move member " + target + " to " + spare;
            case RECOVER -> {
                site.members().skip(1).forEach(machines::destroyData);
                yield "recover cluster from " + machines.address(1);
            }
            case RECOVER_STOPPED -> {
                site.members().forEach(machines::stop);
                yield "recover cluster from " + machines.address(1);
            }
            case RESTORE, RESTORE_LOST -> {
                var administrator = new SimulatedAdministrator(site.cluster, site.bot.clock);
                administrator.saveSnapshot();
                administrator.handOverSnapshot();
                site.cluster.write();
                if (this == RESTORE_LOST) {
                    site.members().forEach(machines::destroyData);
                }
                yield "restore cluster from " + SimulatedAdministrator.BACKUP;
            }
            case RESTORE_KEYS -> {
                var revision = site.cluster.values().create(KEYS);
                site.cluster.values().delete(KEYS);
                site.attachKeyFolder();
                yield "restore keys /shop/ from " + revision;
            }
            case REVERT_KEYS -> {
                var revision = site.cluster.values().create(KEYS);
                site.cluster.values().delete(List.of(KEYS.getFirst()));
                List.of(KEYS.getLast(), "/shop/new")
                        .forEach(key -> site.cluster.values().put(key, "wrong"));
                site.attachKeyFolder();
                yield "revert keys /shop/ from " + revision;
            }
            case RESTART -> "restart member " + target;
            case RESTART_ALL -> "restart members";
            case SAVE -> "save snapshot";
            case DEFRAGMENT, DEFRAGMENT_ALL -> {
                site.cluster.databases().fill(20 * MIB, 0, 150 * MIB, 2048 * MIB);
                yield this == DEFRAGMENT ? "defragment member " + target : "defragment cluster";
            }
            case FREE_SPACE -> {
                site.cluster.databases().fill(20 * MIB, 100 * MIB, 8 * MIB, 128 * MIB);
                yield "free space";
            }
            case RENEW -> "renew certificates";
            case START -> {
                machines.stop(site.target);
                yield "start member " + target;
            }
            case STOP -> "stop member " + target;
            case MOUNT -> {
                site.cluster.unmount(site.target);
                yield "mount disk on " + target;
            }
            case FIX_OWNER -> {
                site.cluster.giveToRoot(site.target);
                yield "fix owner on " + target;
            }
            case FIX_PEER_URL -> {
                machines.listWithWrongPort(site.target);
                yield "fix peer url of " + target;
            }
            case MOVE_LEADER -> "move leader to " + target;
            case ACCEPT_LOSS -> {
                machines.loseWrites();
                site.promised.retainAll(machines.listWrites(1));
                yield "accept data loss";
            }
        };
    }

    /// The hosts that have a member afterwards, in a cluster that had so many members.
    List<Integer> listMembers(int members) {
        var added = Map.of(ADD, 1, PROMOTE_PROXY, 1, MOVE, 1, ADD_SEVERAL, 2).getOrDefault(this, 0);
        return IntStream.rangeClosed(1, members + added)
                .filter(host -> host != members || !removesTarget())
                .boxed()
                .toList();
    }

    /// `stop member` may give up the quorum, and its card says so.
    List<Integer> listServing(int members) {
        if (this == STOP) {
            return members < 3 ? List.of() : listMembers(members - 1);
        }
        return listMembers(members);
    }

    private boolean removesTarget() {
        return this == REMOVE || this == MOVE;
    }

    /// Whether the run has done what serving members with their data do not show.
    boolean isAchieved(Site site) {
        return switch (this) {
            case RESTART -> site.isRestarted(site.target);
            case RESTART_ALL, RESTORE -> site.members().allMatch(site::isRestarted);
            case REMOVE, MOVE, STOP -> site.machines.pid(site.target) == 0;
            case RESTORE_KEYS, REVERT_KEYS -> site.cluster.values().list().equals(KEYS);
            case SAVE -> !site.cluster.listSnapshots().isEmpty();
            case DEFRAGMENT -> !site.machines.hasFreePages(site.target);
            case DEFRAGMENT_ALL -> site.members().noneMatch(site.machines::hasFreePages);
            case FREE_SPACE -> !site.clients.write().isEmpty();
            case RENEW -> site.certificates.countRenewed() >= site.target;
            case MOVE_LEADER -> site.bot.leading() == site.target;
            case REPLACE,
                    REPLACE_SEVERAL,
                    ADD,
                    ADD_SEVERAL,
                    PROMOTE,
                    PROMOTE_PROXY,
                    RECOVER,
                    RECOVER_STOPPED,
                    RESTORE_LOST,
                    START,
                    MOUNT,
                    FIX_OWNER,
                    FIX_PEER_URL,
                    ACCEPT_LOSS -> true;
        };
    }
}
