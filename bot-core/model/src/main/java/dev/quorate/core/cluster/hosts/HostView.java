package dev.quorate.core.cluster.hosts;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.GoIntegers;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What one host showed over SSH, or why it could not be observed.
public sealed interface HostView {
    Address address();

    Evidence evidence();

    record Reached(Address address, Evidence evidence, Facts facts) implements HostView {}

    /// `why` is one clause for people; `instead` says what to do about it.
    record Unreached(Address address, Evidence evidence, Obstacle obstacle, String why, String instead)
            implements HostView {}

    /// Why a host cannot be observed. NO_SUDO: login works, but the rights that a run needs are not there.
    enum Obstacle {
        UNREACHABLE,
        TIMEOUT,
        HOST_KEY,
        LOGIN,
        NO_SUDO,
        OTHER,
        /// The cluster is watched only through its API, so SSH was not tried.
        NOT_CONFIGURED,
        /// The way ends at a jump host, so nothing is known about this host.
        JUMP_HOST,
        /// The bot had too little CPU to meet even a longer deadline, so nothing is known about this host.
        BOT_LATE,
        /// Kubernetes does not tell about this pod, so nothing is known about it.
        KUBERNETES_API,
        /// The host has left the cluster, and may be off for good. Its silence hides no member.
        RETIRED
    }

    /// What one observation showed of the host.
    ///
    /// - `machineId`, `bootId`: /etc/machine-id and the kernel's boot id; a new boot id means that /run was emptied
    /// - `skew`: the host's clock minus ours, accurate to half the duration of the observation
    /// - `owner`: what runs etcd here
    /// - `freeBytes`: free space on the file system of the data directory
    /// - `memberBytes`: the disk usage of `member` in the data directory
    /// - `etcdVersion`: of the binary that the unit would start
    /// - `tools`: the paths of `etcdutl` and `etcdctl` where a run looks for them, in this order
    /// - `symptoms`: why etcd does not start there, as far as the host shows it
    /// - `toolVersions`: the versions that the tools report, by path
    @Copyable
    record Facts(
            String machineId,
            String bootId,
            String hostName,
            Duration skew,
            Owner owner,
            Optional<DataDirectory> data,
            long freeBytes,
            long memberBytes,
            Optional<Version> etcdVersion,
            List<String> tools,
            Symptoms symptoms,
            Map<String, Version> toolVersions,
            DependentUnits dependents)
            implements HostViewFactsBuilder.With {
        public Facts {
            tools = List.copyOf(tools);
            toolVersions = Map.copyOf(toolVersions);
        }

        /// Returns the version of the restore tool, which may differ from etcd's; empty if the tool reports none.
        public Optional<Version> restorerVersion() {
            return restorer().flatMap(tool -> Optional.ofNullable(toolVersions.get(tool)));
        }

        /// Returns the tool that restores a snapshot here: `etcdutl` exists since 3.5, and `etcdctl` cannot restore
        /// since 3.6. Prefers the newer tool if etcd's version is unknown.
        public Optional<String> restorer() {
            return tools.stream()
                    .filter(tool -> etcdVersion.isEmpty() || canRestore(tool, etcdVersion.get()))
                    .findFirst();
        }

        private static boolean canRestore(String tool, Version version) {
            return tool.endsWith("etcdutl") ? version.hasEtcdutl() : !version.isAtLeast(3, 6, 0);
        }

        /// Returns the other users who own the data directory or files of the member that this user may not write to.
        public SortedSet<String> ownersBesides(String user) {
            var owners = new TreeSet<>(symptoms.owners());
            data.filter(found -> found.exists() && found.mode().matches("[0-7]{0,2}[0145]{2}"))
                    .ifPresent(found -> owners.add(found.owner()));
            owners.remove(user);
            return owners;
        }

        /// Returns the users who keep the unit's user from its data. Root needs no ownership, a number has no name to
        /// compare, and a container has users of its own.
        public SortedSet<String> wrongDataOwners() {
            return owner instanceof Unit(var unit)
                            && !unit.user().matches("|root|\\d+")
                            && unit.container().isEmpty()
                    ? ownersBesides(unit.user())
                    : new TreeSet<>();
        }

        public Facts without(List<String> failingTools) {
            var working =
                    tools.stream().filter(tool -> !failingTools.contains(tool)).toList();
            return withTools(working);
        }

        public Facts withDataDirectory(DataDirectory other) {
            return withData(Optional.of(other));
        }
    }

    /// Who owns etcd on a host. Plans exist for a systemd unit and for a pod.
    sealed interface Owner {}

    /// A systemd unit, found by its process or, when stopped, among the installed units.
    record Unit(UnitFacts facts) implements Owner {}

    /// Something else restarts etcd here and would undo or disrupt our steps: kubelet, a container runtime, k3s.
    /// `folder` is where the host has the data of a container. Its text is empty if none was found there.
    record Foreign(String name, Optional<String> folder) implements Owner {}

    /// The host is a pod of a StatefulSet. Its machine id is the UID of its claim, and its boot id that of the pod.
    record Pod(PodFacts facts) implements Owner {}

    /// No unit and no process of etcd was found; `why` says where the bot searched.
    record Nobody(String why) implements Owner {}

    /// A unit's effective settings, as systemd computed them from its file and all drop-ins.
    ///
    /// - `environment`: what a start would pass to etcd: EnvironmentFile over Environment, minus UnsetEnvironment
    /// - `arguments`: argv of ExecStart, program first
    /// - `dropIns`: the files on disk in all of the unit's drop-in directories, in the order systemd reads them
    /// - `loadedDropIns`: the paths that systemd has read, except a start lock; none while it is masked
    /// - `user`: the value of User=; if it is empty, PID 1 starts etcd as root, and a wrapper may drop privileges
    /// - `mainPid`: zero when no process runs
    /// - `enablement`: its behavior at boot, in systemd's terms: enabled, disabled, static, masked-runtime
    /// - `configFile`: the file that `--config-file` names; with one, etcd ignores variables and flags
    /// - `settingsFiles`: our files in /run, which our drop-ins name
    @Copyable
    record UnitFacts(
            String name,
            String fragmentPath,
            String user,
            String loadState,
            String activeState,
            String subState,
            String restart,
            int restarts,
            boolean needsReload,
            List<DropIn> dropIns,
            List<String> loadedDropIns,
            SortedMap<String, String> environment,
            List<String> environmentFiles,
            List<String> arguments,
            long mainPid,
            String enablement,
            Optional<ConfigFile> configFile,
            List<DropIn> settingsFiles,
            Optional<Container> container)
            implements SettingSource, HostViewUnitFactsBuilder.With {
        public static final long DEFAULT_QUOTA = 2L << 30;

        /// The load state of a unit that nobody has seen. It stands for whatever runs etcd, in a plan for a person.
        public static final String SUPPOSED = "supposed";

        public UnitFacts {
            settingsFiles = List.copyOf(settingsFiles);
            dropIns = List.copyOf(dropIns);
            loadedDropIns = List.copyOf(loadedDropIns);
            environment = new TreeMap<>(environment);
            environmentFiles = List.copyOf(environmentFiles);
            arguments = List.copyOf(arguments);
        }

        public boolean running() {
            return mainPid != 0;
        }

        /// Checks that the unit is down and will stay down. A unit between two automatic restarts is not stopped.
        public boolean stopped() {
            return mainPid == 0 && (activeState.equals("inactive") || activeState.equals("failed"));
        }

        public boolean masked() {
            return loadState.equals("masked");
        }

        public boolean isSupposed() {
            return loadState.equals(SUPPOSED);
        }

        public boolean crashLoops() {
            return subState.equals("auto-restart");
        }

        /// Returns the name that the member will publish at its next start; etcd's default if none is set.
        public String memberName() {
            return setting("ETCD_NAME").orElse("default");
        }

        /// Checks whether the next start would drop all other members from the list, wherever that option is set.
        public boolean forcesNewCluster() {
            return setting("ETCD_FORCE_NEW_CLUSTER")
                    .filter(value -> !value.equals("false"))
                    .isPresent();
        }

        /// Whether a boot would start it.
        public boolean startsAtBoot() {
            return enablement.startsWith("enabled");
        }

        /// Returns a setting as the next start would see it: only from the configuration file if there is one,
        /// otherwise from the command line or the environment.
        @Override
        public Optional<String> setting(String variable) {
            var flag = SettingNames.toFlag(variable);
            return configFile.isPresent()
                    ? Optional.ofNullable(configFile.get().settings().get(flag))
                    : ExecStartArguments.findFlagValue(startWords(), "--" + flag)
                            .or(() -> Optional.ofNullable(startEnvironment().get(variable)));
        }

        @Override
        public String spellLike(String model, String flag) {
            if (configFile.isPresent()) {
                return SettingNames.describeConfigKey(flag);
            }
            return environment.containsKey(SettingNames.toVariable(model))
                    ? SettingNames.toVariable(flag)
                    : "--" + flag;
        }

        /// Returns the variables that a start passes to etcd, which are the container's if there is one.
        public SortedMap<String, String> startEnvironment() {
            return container.map(Container::environment).orElse(environment);
        }

        public List<String> startWords() {
            return ExecStartArguments.expandVariables(
                    container.map(Container::command).orElse(arguments), startEnvironment());
        }

        /// A setting that is a path, as the host sees it.
        public Optional<String> onHost(String variable) {
            return setting(variable)
                    .flatMap(path -> container.isPresent()
                            ? container.get().onHost(path)
                            : Optional.of(Container.normalizePath(path)));
        }

        /// Returns the directory of the log, if it is configured separately from `member`.
        public Optional<String> walDirectory() {
            return onHost("ETCD_WAL_DIR")
                    .filter(path -> !path.isEmpty()
                            && !path.equals(onHost("ETCD_DATA_DIR").orElse("") + "/member/wal"));
        }

        /// Returns the size at which the next start's database raises NOSPACE, or empty if the setting is no number.
        /// No setting or zero means etcd's default. A negative number means no quota: `Long.MAX_VALUE`.
        public Optional<Long> parseQuota() {
            var text = setting("ETCD_QUOTA_BACKEND_BYTES")
                    .filter(value -> !value.isEmpty())
                    .orElse("0");
            return (configFile.isPresent() ? GoIntegers.parseYaml(text) : GoIntegers.parseFlag(text))
                    .map(bytes -> bytes < 0 ? Long.MAX_VALUE : bytes == 0 ? DEFAULT_QUOTA : bytes);
        }

        /// Like `parseQuota`, with etcd's default in place of a setting that is no number.
        public long quota() {
            return parseQuota().orElse(DEFAULT_QUOTA);
        }

        /// Whether kubelet runs, so that it starts etcd as soon as the manifest is in its folder.
        public boolean awaitsManifest() {
            return subState.equals(Container.NO_MANIFEST);
        }

        public HostSupervisor supervisor() {
            return Container.isKubelet(name) ? new StaticPod(this) : new SystemdUnit(this);
        }

        public List<Container.Rival> rivals() {
            return container.map(Container::rivals).orElse(List.of());
        }

        /// Whether a [StartLock] keeps etcd from starting. A pod whose manifest is back has none, whatever its
        /// drop-in says.
        public boolean isStartLocked() {
            return dropIns.stream().anyMatch(file -> StartLock.isLockFile(file.path()))
                    && (supervisor() instanceof SystemdUnit || supervisor().isParked());
        }

        /// Returns the program that the unit starts, or the file that its shell runs: `sh /opt/run-etcd`.
        public String script() {
            return arguments.stream()
                    .filter(word -> !ExecStartArguments.isShell(word) && !word.startsWith("-"))
                    .findFirst()
                    .orElse("");
        }

        /// Returns the text that ExecStart passes to a shell: `sh -c "exec etcd --name=node1"`.
        public Optional<String> shellText() {
            var at = ExecStartArguments.indexOfShellText(arguments);
            return at < 0 ? Optional.empty() : Optional.of(arguments.get(at));
        }

        /// Expands these ExecStart arguments as a start would pass them to etcd. `$DAEMON_ARGS` may hold any flag, and
        /// so may the text of `sh -c`.
        public List<String> expanded(List<String> words) {
            return ExecStartArguments.expandVariables(words, environment);
        }
    }

    /// A drop-in that systemd reads for the unit. `sha256` in hex of its bytes.
    record DropIn(String path, String sha256) {
        public String fileName() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /// A configuration file of etcd. `settings` are its values by key, those of a nested block as `block.key`.
    record ConfigFile(String path, String text, SortedMap<String, String> settings) {
        public ConfigFile {
            settings = new TreeMap<>(settings);
        }
    }

    /// The data directory that the unit's settings name.
    ///
    /// - `wal`: the ids in the write-ahead log, empty if there is none; with a WAL, etcd ignores all bootstrap
    ///   settings
    /// - `entries`: names in the directory
    /// - `end`: where the log ends; known only for a stopped member, and only if it was requested
    /// - `database`: how far its database goes; known under the same conditions as `end`
    /// - `times`: when the data was created and last written; empty if there is none
    /// - `damaged`: whether the log was read and etcd would not start from it
    /// - `v2`: what its files show of the v2 store; known under the same conditions as `end`
    @Copyable
    record DataDirectory(
            String path,
            boolean exists,
            String mode,
            String owner,
            List<String> entries,
            Optional<WalIdentity> wal,
            Optional<LogEnd> end,
            Optional<DatabaseEnd> database,
            Optional<DataTimes> times,
            boolean damaged,
            Optional<V2Writes> v2)
            implements HostViewDataDirectoryBuilder.With {

        public static DataDirectory of(
                String path,
                boolean exists,
                String mode,
                String owner,
                List<String> entries,
                Optional<WalIdentity> wal) {
            return new DataDirectory(
                    path,
                    exists,
                    mode,
                    owner,
                    entries,
                    wal,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Optional.empty());
        }

        /// Stands among the entries for the file that locks a pod's volume. Its real name is `proxy`.
        public static final String START_LOCK = "(start lock)";

        public DataDirectory {
            entries = entries.stream().sorted().toList();
        }

        public DataDirectory withLogAndDatabase(Optional<LogEnd> found, Optional<DatabaseEnd> stored) {
            return withEnd(found).withDatabase(stored).withDamaged(false);
        }

        /// Whether the cluster has the last writes to this data, through either API.
        public Shared shared() {
            var ofV2 = v2.filter(writes -> !writes.entries().isEmpty()).map(V2Writes::shared);
            var ofDatabase = database.filter(stored -> ofV2.isEmpty()
                            || !DataPresence.ofDatabase(stored.revision()).isEmpty())
                    .map(DatabaseEnd::shared);
            return Stream.concat(ofV2.stream(), ofDatabase.stream())
                    .reduce(Shared::and)
                    .orElse(Shared.UNKNOWN);
        }

        /// Returns a copy whose log is marked as one that etcd would not start from.
        public DataDirectory damaged(Optional<DatabaseEnd> stored) {
            return withEnd(Optional.empty()).withDatabase(stored).withDamaged(true);
        }

        public boolean hasMember() {
            return entries.contains("member");
        }

        /// Checks for `proxy`. etcd leaves it, next to an empty `member`, when it finds its discovery token full and
        /// becomes a proxy.
        public boolean hasProxy() {
            return entries.contains("proxy");
        }

        /// Whether a plan has locked the start of etcd on this volume of a pod.
        public boolean isStartLocked() {
            return entries.contains(START_LOCK);
        }

        /// Checks whether an etcd started here keeps its identity. Without a log it would found another cluster, or
        /// vote under an old id without knowing what that member had agreed to.
        public boolean tellsWhoItIs() {
            return wal.isPresent() || hasProxy();
        }

        /// Whether these files have data, as far as they were read.
        public DataPresence presence() {
            var stored = database().map(end -> DataPresence.ofDatabase(end.revision()));
            return Stream.concat(stored.stream(), v2().map(V2Writes::presence).stream())
                    .reduce(DataPresence::or)
                    .orElse(DataPresence.UNKNOWN);
        }
    }

    /// Empty unless the host is a pod of a StatefulSet, and Kubernetes has told about it.
    default Optional<PodFacts> pod() {
        return seen().flatMap(facts -> facts.owner() instanceof Pod(var pod) ? Optional.of(pod) : Optional.empty());
    }

    /// What runs etcd here, if it is something that a plan can work with.
    default Optional<Supervisor> supervisor() {
        return unit().<Supervisor>map(UnitFacts::supervisor).or(() -> pod().map(StatefulSetPod::new));
    }

    default Optional<Facts> seen() {
        return this instanceof Reached reached ? Optional.of(reached.facts()) : Optional.empty();
    }

    /// Empty if the host was not reached, or has no data directory.
    default Optional<DataDirectory> data() {
        return seen().flatMap(Facts::data);
    }

    /// The folder of the host in which etcd has its data. A container's mounts decide, because they are known also
    /// where its data cannot be read. The text is empty if nothing is mounted there.
    default Optional<String> dataFolder() {
        return seen().flatMap(facts -> facts.owner() instanceof Foreign(_, var folder) ? folder : Optional.empty())
                .or(() -> unit().filter(unit -> unit.container().isPresent())
                        .map(unit -> unit.onHost("ETCD_DATA_DIR").orElse("")))
                .or(() -> data().map(DataDirectory::path));
    }

    /// The unit that owns etcd here, if the host was reached and a unit does.
    default Optional<UnitFacts> unit() {
        return seen().flatMap(facts -> facts.owner() instanceof Unit(var unit) ? Optional.of(unit) : Optional.empty());
    }

    /// Whose write-ahead log the data directory holds.
    default Optional<WalIdentity> wal() {
        return data().flatMap(DataDirectory::wal);
    }
}
