package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The move of a member's data by hand, on a host or in a held pod.
public final class DataMove {
    private static final Pattern OWN_LABEL =
            Pattern.compile("(quorate|older|damaged|second|foreign|removed|diverged|before-loss|before-backup)(-.*)?");

    private DataMove() {}

    /// Whether a plan or the bot's advice gives this name to data that it sets aside.
    public static boolean isOwnLabel(String suffix) {
        return OWN_LABEL.matcher(suffix).matches();
    }

    /// Advises to stop etcd, and to move its data to a directory with this label. `why` is whole sentences, or empty.
    public static List<Cure> advise(String why, Address host, ClusterState seen, String label) {
        return findFocus(host, seen)
                .map(focus -> focus.moveAside(findFreeLabel(label, host, seen)))
                .map(move -> new StopAdvice(host, seen).beforeMovingData(why, move))
                .orElse(List.of());
    }

    /// Advises to put a backup in the place of its host's data, where no plan can, and then to recover from it.
    public static List<Cure> adviseBackupByHand(AsideCopy backup, BotCommand recovery, ClusterState seen) {
        var host = backup.host();
        var lines = new ArrayList<String>();
        findFocus(host, seen).ifPresent(focus -> {
            if (seen.data(host).orElseThrow().hasMember()) {
                lines.add(focus.moveAside(findFreeLabel(labelOfReplaced(host, seen), host, seen)));
            }
            lines.add(focus.moveBackCommand(backup.suffix()));
        });
        var cures = new ArrayList<>(new StopAdvice(host, seen)
                .before("", "move the backup into place, but do not start etcd. This deletes nothing.", lines));
        cures.add(new Cure.Command(
                "Then rebuild the cluster from that data. Writes that are not in it will be lost.", recovery));
        return cures;
    }

    /// `mv -n` would do nothing if an earlier move has taken the name.
    public static String findFreeLabel(String label, Address host, ClusterState seen) {
        var taken = seen.data(host).map(HostView.DataDirectory::entries).orElse(List.of());
        var free = label;
        for (var number = 2; taken.contains("member." + free); number++) {
            free = label + "-" + number;
        }
        return free;
    }

    /// Returns what has the commands that set a member's data aside, and that put it back.
    public static Optional<HostFocus> findFocus(Address host, ClusterState seen) {
        return seen.data(host)
                .flatMap(data -> seen.unit(host)
                        .map(unit -> new HostFocus(
                                host,
                                unit.name(),
                                data.path(),
                                unit.walDirectory().orElse("")))
                        .or(() -> seen.pod(host)
                                .map(pod -> new HostFocus(
                                        host,
                                        pod.name(),
                                        data.path(),
                                        pod.template().walDirectory()))));
    }

    /// The label of data that gives way to a backup. A volume tells no birth times, so in a pod the label has the pod's
    /// UID. That shows that the log of this held pod is about other files.
    public static String labelOfReplaced(Address host, ClusterState seen) {
        return seen.pod(host).flatMap(PodFacts::liveUid).map("older-"::concat).orElse("older");
    }

    static boolean isReplacedDuringHold(ObservedHost host) {
        var name = "member." + labelOfReplaced(host.address(), host.seen());
        return host.view().pod().filter(pod -> pod.template().isHeld()).isPresent()
                && (host.data().filter(data -> data.entries().contains(name)).isPresent() || hasBetterBackup(host));
    }

    /// The abort of a failed lone start has put the backup in its place. Only the data of that start is unreadable,
    /// so the damage came after the backup. The container and that directory have the time of their plan.
    private static boolean hasBetterBackup(ObservedHost host) {
        var failed = host.view().pod().flatMap(pod -> pod.repair().findFailedJoin());
        return failed.isPresent()
                && host.seen().database(host.address()).isPresent()
                && host.seen().aside().stream()
                        .filter(copy -> copy.host().equals(host.address()) && copy.revision() == 0)
                        .anyMatch(copy ->
                                copy.path().toLowerCase(Locale.ROOT).endsWith(stampOf(failed.get()) + KeptCopies.LONE));
    }

    /// A retry appends its number.
    private static String stampOf(PodRepairFacts.Ephemeral join) {
        return join.name().substring(PodRepairFacts.JOIN_PREFIX.length()).split("-", 2)[0];
    }
}
