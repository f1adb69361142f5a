package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// A node whose kubelet runs etcd from a manifest. `shouldRun` is whether kubelet runs, and `enabled` whether the
/// manifest is in its folder.
final class StaticPodHost extends ContainerHost {
    private static final String SECOND_MANIFEST = Container.MANIFESTS + "/etcd.yaml.bak";
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

    /// An old copy of the manifest, which kubelet prefers: it has the first version, and no override.
    boolean hasSecondManifest;

    StaticPodHost(int number, ClusterShape shape, SimulatedInstallation installation) {
        super(number, shape, installation);
    }

    @Override
    List<String> arguments() {
        return findDirective("ExecStartPre=/bin/mount --bind -o ro ")
                .map(words -> settingsFiles.get(words.getFirst()))
                .map(manifest -> QUOTED.matcher(manifest)
                        .results()
                        .map(word -> word.group(1))
                        .toList())
                .orElseGet(this::ownCommand);
    }

    @Override
    Optional<Container> container() {
        var mounts = new TreeMap<String, String>();
        folders().forEach(folder -> mounts.put(folder, folder));
        var template = "command: \"" + Container.COMMAND + "\"\n";
        var pod =
                new Container("kubelet", image(), arguments(), new TreeMap<>(), mounts, List.of(), template, List.of());
        return Optional.of(
                hasSecondManifest ? pod.withRivals(List.of(new Container.Rival(SECOND_MANIFEST, true))) : pod);
    }

    @Override
    SortedMap<String, String> passedSettings() {
        return hasSecondManifest ? new TreeMap<>(settings) : super.passedSettings();
    }

    @Override
    void runEtcd(SimulatedMemberData own) {
        super.runEtcd(own);
        if (hasSecondManifest) {
            runningVersion = installation.version();
        }
    }

    @Override
    CallOutcome act(SimulatedSystemd systemd, Action.OnHost action) {
        if (action instanceof Action.MoveManifest move) {
            hasSecondManifest = move.to().equals(SECOND_MANIFEST);
            return new CallOutcome.Done(List.of());
        }
        if (action instanceof Action.UnmaskAndStart start) {
            shouldRun = true;
            return super.act(systemd, new Action.UnmaskAndReload(address, start.unit()));
        }
        if (action instanceof Action.LockStart) {
            enabled = false;
        } else if (isLocked() && (action instanceof Action.Starts || action instanceof Action.Enable)) {
            dropIns.remove(StartLock.path(installation.unit()));
            reloadSystemd();
            enabled = true;
        }
        var outcome = super.act(systemd, action);
        if (shouldRun && !isWanted() && !isStray) {
            stopEtcd();
        }
        return outcome;
    }

    @Override
    boolean isWanted() {
        return shouldRun && !masked && (enabled || hasSecondManifest);
    }

    @Override
    boolean showsSettings() {
        return true;
    }

    @Override
    String idleState() {
        return shouldRun && !masked ? Container.NO_MANIFEST : "dead";
    }
}
