package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.port.CallOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Applies actions to a simulated host. Each action is idempotent.
record SimulatedSystemd(SimulationState world, Instant now) {
    CallOutcome act(SimulatedHost host, Action.OnHost action) {
        return switch (action) {
            case Action.Fence _, Action.StopMember _ -> {
                host.masked = true;
                yield stop(host);
            }
            case Action.UnmaskAndStart _ -> {
                var _ = unmask(host);
                yield start(host);
            }
            case Action.SetAside(_, _, var suffix) -> setAside(host, suffix);
            case Action.PutBack(_, _, var suffix) -> putBack(host, suffix);
            case Action.WriteDropIn(_, _, var path, var content) -> {
                host.dropIns.put(path, content);
                yield markNeedsReload(host);
            }
            case Action.RemoveDropIn(_, _, var path) -> {
                host.dropIns.remove(path);
                yield markNeedsReload(host);
            }
            case Action.UnmaskAndReload _ -> unmask(host);
            case Action.Reload _ -> {
                host.reloadSystemd();
                yield success();
            }
            case Action.Starts _ -> start(host);
            case Action.StartDependents(_, var units, _) -> startDependents(host, units);
            case Action.WriteSettings(_, var path, _, var content) -> {
                host.settingsFiles.put(path, content);
                yield success();
            }
            case Action.RemoveSettings(_, var path) -> {
                host.settingsFiles.remove(path);
                yield success();
            }
            case Action.MoveManifest _, PodAction _ -> refuse(host, "there is no kubelet");
            case Action.OnCertificates _ -> refuse(host, "etcd uses no TLS");
            case Action.Mount _ -> {
                host.mounted = true;
                yield success();
            }
            case Action.ChangeOwner(_, _, var owner) -> {
                host.dataOwner = owner;
                yield success();
            }
            case Action.LockStart locking -> {
                host.dropIns.put(StartLock.path(locking.unit()), locking.lock().dropIn());
                host.reloadSystemd();
                yield success();
            }
            case Action.Disable _ -> enable(host, false);
            case Action.Enable _ -> enable(host, true);
            case Action.CopyData(_, _, var suffix) -> copy(host, suffix);
            // A simulated member commits each entry at once.
            case Action.CommitLog _ -> {
                host.data.ifPresent(SimulatedMemberData::commitForLoneStart);
                yield success();
            }
            case Action.BackUpData(_, _, var suffix) -> backUp(host, suffix);
            case Action.SendSnapshot sent -> {
                host.dataDirEntries.add(sent.name());
                host.snapshots.put(sent.name(), sent.fileName());
                yield success();
            }
            case Action.RestoreData made -> restore(host, made);
        };
    }

    private static CallOutcome setAside(SimulatedHost host, String suffix) {
        if (host.running) {
            return refuse(host, "a process holds files in " + host.installation.dataDirectory() + "; stop it first");
        }
        if (host.data.isPresent() && host.hasDataAside(suffix)) {
            return refuseBothExist(host, suffix);
        }
        host.setAside(suffix);
        return success();
    }

    private static CallOutcome putBack(SimulatedHost host, String suffix) {
        if (host.data.isPresent()) {
            return host.hasDataAside(suffix) ? refuseBothExist(host, suffix) : success();
        }
        if (!host.hasDataAside(suffix)) {
            return refuse(host, host.installation.dataDirectory() + " holds no member." + suffix);
        }
        host.putBack(suffix);
        return success();
    }

    private static CallOutcome refuseBothExist(SimulatedHost host, String suffix) {
        return refuse(host, "both member and member." + suffix + " exist in " + host.installation.dataDirectory());
    }

    private static CallOutcome markNeedsReload(SimulatedHost host) {
        host.needsReload = !host.masked;
        return success();
    }

    private static CallOutcome stop(SimulatedHost host) {
        if (host.shouldRun) {
            host.writeJournal("Stopping " + host.installation.describeUnit() + "...");
            host.writeJournal("Stopped " + host.installation.describeUnit() + ".");
        }
        host.stopEtcd();
        host.shouldRun = false;
        return success();
    }

    /// Only requests the start: the unit starts when the simulated world settles.
    private static CallOutcome start(SimulatedHost host) {
        if (host.masked) {
            return refuse(host, "Unit " + host.installation.unit() + " is masked.");
        }
        if (host.dropIns.remove(StartLock.path(host.installation.unit())) != null) {
            host.reloadSystemd();
        }
        host.shouldRun = true;
        return success();
    }

    private static CallOutcome startDependents(SimulatedHost host, List<String> names) {
        var outcome = success();
        for (var unit : host.dependents.entrySet()) {
            if (names.contains(unit.getKey())) {
                unit.getValue().startIgnoringRequires(host);
                if (unit.getValue().state == DependentUnits.State.FAILED) {
                    outcome = refuse(host, unit.getKey() + " failed to start");
                }
            }
        }
        return outcome;
    }

    private static CallOutcome unmask(SimulatedHost host) {
        host.masked = false;
        host.reloadSystemd();
        return success();
    }

    private static CallOutcome enable(SimulatedHost host, boolean enabled) {
        host.enabled = enabled;
        return success();
    }

    private static CallOutcome backUp(SimulatedHost host, String suffix) {
        if (host.data.isEmpty()) {
            return refuse(host, "there is no member to back up");
        }
        host.dataDirEntries.add("backup." + suffix);
        host.dataDirEntries.add("backup." + suffix + ".sha256");
        return success();
    }

    private CallOutcome copy(SimulatedHost host, String suffix) {
        if (host.data.isEmpty() || host.running) {
            return refuse(host, host.running ? "a process holds files there" : "there is no member to copy");
        }
        host.copyData(suffix, now);
        return success();
    }

    private CallOutcome restore(SimulatedHost host, Action.RestoreData made) {
        var restored = runRestoreTool(host, made);
        if (host.data.isPresent() || restored.isEmpty()) {
            return refuse(host, "member exists, or the snapshot does not");
        }
        host.data = restored;
        return success();
    }

    /// The data keeps the snapshot's keys and alarms, and begins a new log. A snapshot that was not saved from this
    /// simulation is taken to be current.
    Optional<SimulatedMemberData> runRestoreTool(SimulatedHost host, Action.RestoreData made) {
        var source = made.fromAside().isPresent()
                ? host.dataIn(host.installation.dataDirectory() + "/"
                        + made.fromAside().get())
                : Optional.ofNullable(host.snapshots.get(made.snapshotName()))
                        .filter(_ -> host.dataDirEntries.contains(made.snapshotName()))
                        .map(file -> world.snapshotContents.getOrDefault(file, world.lastLeaderData));
        if (source.isEmpty()) {
            return Optional.empty();
        }
        var snapshot = source.get();
        var restored = SimulatedMemberData.bootstrap(made.token(), made.initialCluster(), made.memberName(), now);
        restored.ifPresent(data -> {
            data.newestChange = snapshot.newestChange.withoutRaftEntry();
            data.revision = snapshot.revision + made.bump();
            data.compactRevision = made.bump() > 0 ? data.revision : snapshot.compactRevision;
            data.alarms = snapshot.alarms;
        });
        return restored;
    }

    private static CallOutcome refuse(SimulatedHost host, String why) {
        return new CallOutcome.Refused(host.address + " refused: " + why);
    }

    private static CallOutcome success() {
        return new CallOutcome.Done(List.of());
    }
}
