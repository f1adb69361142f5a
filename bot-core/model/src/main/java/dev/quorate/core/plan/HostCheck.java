package dev.quorate.core.plan;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A check on a host, evaluated from an observation over SSH.
public sealed interface HostCheck extends Check {
    /// The unit is masked and no process of it runs.
    record Fenced(Address host, String unit) implements HostCheck {
        @Override
        public String words() {
            return unit + " on " + host + " is masked and not running";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, found -> {
                if (!found.name().equals(unit)) {
                    return Verdict.never(found.name() + " runs etcd on " + host + ", not " + unit);
                }
                return found.masked() && found.stopped()
                        ? Verdict.holds(unit + " is stopped and masked")
                        : Verdict.not(unit + " is " + found.loadState() + " and " + found.activeState() + " ("
                                + found.subState() + ")");
            });
        }
    }

    /// The unit may be started again.
    record Unmasked(Address host, String unit) implements HostCheck {
        @Override
        public String words() {
            return unit + " on " + host + " is not masked";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(
                    seen,
                    host,
                    found -> found.masked()
                            ? Verdict.not(unit + " is masked")
                            : Verdict.holds(unit + " is not masked, and is " + found.activeState()));
        }
    }

    /// No mask and no drop-in of ours is left, and systemd knows that.
    record Cleared(Address host, String unit) implements HostCheck {
        @Override
        public String words() {
            return unit + " on " + host + " is not masked and has no temporary drop-in";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, found -> {
                if (found.masked()) {
                    return Verdict.not(unit + " is masked");
                }
                return (found.needsReload()
                                || found.loadedDropIns().stream().anyMatch(path -> path.contains("/" + Repairs.PREFIX)))
                        ? Verdict.not(unit + " needs a daemon-reload")
                        : Verdict.holds(unit + " has its usual settings and is " + found.activeState());
            });
        }
    }

    /// The data directory holds no `member` and no `proxy`, so etcd would start empty.
    record NoData(Address host, String dataDirectory) implements HostCheck {
        @Override
        public String words() {
            return dataDirectory + " on " + host + " contains no active member data";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(seen, host, data -> {
                if (!data.path().equals(dataDirectory)) {
                    return Verdict.never("the data directory is " + data.path() + ", not " + dataDirectory);
                }
                var hasOldId = seen.pod(host).isPresent() && data.entries().contains("member_id");
                return data.hasMember() || data.hasProxy() || hasOldId
                        ? Verdict.not(
                                dataDirectory + " on " + host + " still contains " + String.join(", ", data.entries()))
                        : Verdict.holds(
                                data.entries().isEmpty() ? dataDirectory + " on " + host + " is empty" : words());
            });
        }
    }

    /// Nothing in the data directory carries this suffix: what was set aside is back in its place.
    record NothingAside(Address host, String dataDirectory, String suffix) implements HostCheck {
        @Override
        public String words() {
            return "nothing in " + dataDirectory + " on " + host + " ends in ." + suffix;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(
                    seen,
                    host,
                    data -> data.entries().stream().noneMatch(name -> name.endsWith("." + suffix))
                            ? Verdict.holds("no old data is left to move back into " + dataDirectory + " on " + host)
                            : Verdict.not(dataDirectory + " still contains " + String.join(", ", data.entries())));
        }
    }

    /// The file is on the host's disk with these bytes.
    record DropInOnDisk(Address host, String path, String sha256) implements HostCheck {
        @Override
        public String words() {
            return path + " on " + host + " has sha256 " + sha256.substring(0, 12);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, unit -> {
                return listUnitFiles(unit).contains(new HostView.DropIn(path, sha256))
                        ? Verdict.holds(path + " has the planned content")
                        : Verdict.not(path + " is missing, or does not have the planned content");
            });
        }
    }

    record DropInGone(Address host, String path) implements HostCheck {
        @Override
        public String words() {
            return path + " on " + host + " is gone";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, unit -> {
                var isThere =
                        listUnitFiles(unit).stream().map(HostView.DropIn::path).anyMatch(path::equals);
                return isThere ? Verdict.not(path + " is still there") : Verdict.holds(path + " is gone");
            });
        }
    }

    /// What systemd computed for the next start equals what was planned, byte for byte. The right file on disk does
    /// not prove that: systemd ignores a setting with a stray quotation mark, and starts etcd anyway.
    record Computed(
            Address host,
            String unit,
            SortedMap<String, String> environment,
            List<String> arguments,
            List<String> loadedDropIns,
            SortedMap<String, String> fileSettings)
            implements HostCheck {
        public Computed {
            fileSettings = new TreeMap<>(fileSettings);
            environment = new TreeMap<>(environment);
            arguments = List.copyOf(arguments);
            loadedDropIns = List.copyOf(loadedDropIns);
        }

        @Override
        public String words() {
            return unit + " on " + host + " has the planned settings";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, found -> {
                if (found.masked() || found.needsReload()) {
                    return Verdict.not(unit + (found.masked() ? " is masked" : " needs a daemon-reload"));
                }
                return found.environment().equals(environment)
                                && found.arguments().equals(arguments)
                                && found.loadedDropIns().equals(loadedDropIns)
                                && settingsOf(found).equals(fileSettings)
                        ? Verdict.holds(unit + " on " + host + " has the planned settings")
                        : Verdict.not("the settings are not as planned: " + describeDifference(found));
            });
        }

        /// Returns the check for the unit's current settings.
        public static Computed asIs(Address host, HostView.UnitFacts unit) {
            return new Computed(
                    host, unit.name(), unit.environment(), unit.arguments(), unit.loadedDropIns(), settingsOf(unit));
        }

        private static SortedMap<String, String> settingsOf(HostView.UnitFacts unit) {
            return unit.configFile()
                    .map(HostView.ConfigFile::settings)
                    .or(() -> unit.container().map(Container::environment))
                    .orElseGet(TreeMap::new);
        }

        private String describeDropInChange(List<String> found) {
            var added = found.stream()
                    .filter(file -> !loadedDropIns.contains(file))
                    .map(file -> "the drop-in " + file + " is unexpected");
            var missing = loadedDropIns.stream()
                    .filter(file -> !found.contains(file))
                    .map(file -> "the drop-in " + file + " is missing");
            var changes = Stream.concat(added, missing).toList();
            return changes.isEmpty() ? "the drop-ins are loaded in another order" : Amounts.list(changes);
        }

        /// Names what differs and never prints a value: settings may hold secrets.
        private String describeDifference(HostView.UnitFacts found) {
            if (!found.loadedDropIns().equals(loadedDropIns)) {
                return describeDropInChange(found.loadedDropIns());
            }
            if (!found.arguments().equals(arguments)) {
                return "ExecStart differs";
            }
            if (!settingsOf(found).equals(fileSettings)) {
                return "the configuration file differs";
            }
            var keys = new TreeSet<>(environment.keySet());
            keys.addAll(found.environment().keySet());
            keys.removeIf(key ->
                    Objects.equals(environment.get(key), found.environment().get(key)));
            return keys.getFirst() + " differs";
        }
    }

    /// The unit's next start would use its original settings and find the log of the member at this peer URL.
    record RestartsFromLog(Address host, Url peerUrl, ClusterId cluster, Computed settings) implements HostCheck {
        @Override
        public String words() {
            return settings.unit() + " on " + host
                    + " has its usual settings, and will rejoin with its data after a restart";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberAt(
                    seen,
                    peerUrl,
                    (_, member) -> VerdictFactory.checkDataDir(seen, host, data -> checkRejoin(seen, data, member)));
        }

        private Verdict checkRejoin(ClusterState seen, HostView.DataDirectory data, Member member) {
            var wal = data.wal();
            if (wal.isEmpty()) {
                return Verdict.not(data.path() + " on " + host + " has no write-ahead log yet");
            }
            if (!wal.get().equals(new WalIdentity(member.id(), cluster))) {
                return Verdict.never(data.path() + " has the data of member "
                        + wal.get().member() + " in cluster " + wal.get().cluster());
            }
            return switch (settings.on(seen)) {
                case Verdict.Holds _ ->
                    Verdict.holds("no temporary settings are left on " + host
                            + ", so after a restart etcd will rejoin with its data in " + data.path());
                case Verdict.Not not -> not;
                case Verdict.Unchecked unchecked -> unchecked;
            };
        }
    }

    /// Whether a boot starts the unit.
    record Enabled(Address host, String unit, boolean enabled) implements HostCheck {
        @Override
        public String words() {
            return unit + " on " + host + (enabled ? " starts at boot" : " does not start at boot");
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, found -> {
                var state = unit + (found.startsAtBoot() ? " starts at boot" : " does not start at boot") + " ("
                        + found.enablement() + ")";
                return VerdictFactory.holdsIf(found.startsAtBoot() == enabled, state);
            });
        }
    }

    /// A start lock is in place, and systemd knows of it unless a mask hides the unit.
    record StartLocked(Address host, String unit) implements HostCheck {
        @Override
        public String words() {
            return "the start of etcd on " + host + " is locked";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, found -> {
                if (!found.isStartLocked()) {
                    return Verdict.not(StartLock.path(unit) + " is missing");
                }
                return found.needsReload() && !found.masked()
                        ? Verdict.not(unit + " needs a daemon-reload")
                        : Verdict.holds("no reboot or playbook can start etcd on " + host);
            });
        }
    }

    /// Whether this rival of etcd's manifest is in kubelet's folder.
    record RivalManifest(Address host, String path, boolean present) implements HostCheck {
        @Override
        public String words() {
            return "kubelet on " + host + (present ? " finds " : " does not find ") + path;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(seen, host, unit -> {
                var found =
                        unit.rivals().stream().anyMatch(rival -> rival.path().equals(path));
                return VerdictFactory.holdsIf(found == present, path + (found ? " is there" : " is not there"));
            });
        }
    }

    /// The data directory has an entry of this name. Our entries get their final name only once they are complete.
    record DataEntry(Address host, String dataDirectory, String name) implements HostCheck {
        @Override
        public String words() {
            return dataDirectory + " on " + host + " contains " + name;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(
                    seen,
                    host,
                    data -> data.entries().stream().anyMatch(this::isEntry)
                            ? Verdict.holds(describeEntry())
                            : Verdict.not(dataDirectory + " on " + host + " does not contain " + name));
        }

        /// The checksums of a copy are in `.cksum` or `.sha256`, and a plan may name either.
        private boolean isEntry(String entry) {
            return withCksumEnding(entry).equals(withCksumEnding(name));
        }

        private static String withCksumEnding(String entry) {
            return entry.replaceFirst("\\.sha256$", ".cksum");
        }

        /// The file of checksums is the last part of a backup to be written.
        private String describeEntry() {
            var backup = name.replaceFirst("\\.(cksum|sha256)$", "");
            return backup.equals(name)
                    ? words()
                    : "the backup " + dataDirectory + "/" + backup + " on " + host + " is complete";
        }
    }

    /// A process of the unit runs. Whether it works can only be seen once several members run.
    record Runs(Address host, String unit) implements HostCheck {
        @Override
        public String words() {
            return unit + " is running on " + host;
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkUnit(
                    seen,
                    host,
                    found -> found.running()
                            ? Verdict.holds(unit + " runs as process " + found.mainPid())
                            : Verdict.not(unit + " is " + found.activeState() + " (" + found.subState() + ")"));
        }
    }

    /// The log in the data directory is that of this member of this cluster.
    record HoldsLog(Address host, String dataDirectory, WalIdentity log) implements HostCheck {
        @Override
        public String words() {
            return dataDirectory + " on " + host + " has the data of member " + log.member() + " of cluster "
                    + log.cluster();
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkDataDir(
                    seen,
                    host,
                    data -> data.wal()
                            .map(found -> found.equals(log)
                                    ? Verdict.holds(dataDirectory + " on " + host
                                            + " has the data of the expected member and cluster")
                                    : Verdict.not(dataDirectory + " has the data of member " + found.member()
                                            + " of cluster " + found.cluster() + ", but I expected member "
                                            + log.member() + " of cluster " + log.cluster()))
                            .orElse(Verdict.not(dataDirectory + " has no write-ahead log")));
        }
    }

    /// Returns the drop-ins and our settings files that they name.
    private static List<HostView.DropIn> listUnitFiles(HostView.UnitFacts unit) {
        return Stream.concat(unit.dropIns().stream(), unit.settingsFiles().stream())
                .toList();
    }
}
