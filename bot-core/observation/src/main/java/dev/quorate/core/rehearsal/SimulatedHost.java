package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.text.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/// One host of the rehearsal: a unit with drop-ins that systemd has or has not read, a data directory, and
/// perhaps an etcd in it. Guarded by its cluster. Tests extend it for other installations.
class SimulatedHost {
    private static final String USER = "etcd";
    private static final String PROXY_DIR = "proxy";
    private static final String DISCOVERY_URL = "http://10.0.1.254:7379/v2/keys/discovery/lab";
    private static final long MIB = 1024 * 1024;
    /// Two segments.
    private static final long WAL_BYTES = 128 * MIB;

    /// The host's initial role. A proxy arrived after the discovery token was full. A spare is installed and
    /// configured, but nothing starts it.
    enum Kind {
        MEMBER,
        PROXY,
        SPARE
    }

    private final Kind kind;
    /// What the next start runs, and what the last one did.
    Version installedVersion;
    Version runningVersion;
    boolean enablesV2;
    Function<SimulatedMemberData, DatabaseEnd> databaseReader = SimulatedMemberData::readDatabase;

    final SimulatedInstallation installation;
    final Address address;
    final String name;
    String machineId;
    String clientScheme = "http";
    String peerScheme = "http";
    int bootCount = 1;
    boolean reachable = true;
    /// No packet gets in or out.
    boolean isCutOff;

    boolean frozen;
    /// etcd exits at each start, whatever its settings.
    boolean failsAtStart;
    /// Its data differs from that of the others.
    boolean corrupt;
    /// Whether its data disk is mounted. `data` lies on that disk.
    boolean mounted = true;

    String dataOwner = USER;
    boolean running;
    boolean shouldRun;
    boolean masked;
    boolean enabled;
    boolean needsReload;
    int restarts;

    /// That of the last etcd that has started.
    long pid = 1000;

    long freeBytes = 800 * MIB;
    Optional<SimulatedMemberData> data = Optional.empty();
    /// Empty if nothing runs, or a proxy.
    Optional<SimulatedMember> process = Optional.empty();
    /// Why etcd last exited; empty if it did not say.
    String exitMessage = "";

    final TreeMap<String, String> dropIns = new TreeMap<>();
    /// The units that depend on etcd's, by name.
    final TreeMap<String, SimulatedDependentUnit> dependents = new TreeMap<>();

    /// Our settings files.
    final TreeMap<String, String> settingsFiles = new TreeMap<>();
    /// The other entries in the data directory.
    final TreeSet<String> dataDirEntries = new TreeSet<>();
    /// The bot's paths of the snapshots that were sent here, by their names on this host.
    final TreeMap<String, String> snapshots = new TreeMap<>();
    /// The data that was set aside, by suffix.
    final TreeMap<String, SimulatedMemberData> dataSetAside = new TreeMap<>();
    /// The readers of the unit's journal.
    final List<Consumer<String>> journalReaders = new CopyOnWriteArrayList<>();
    /// The drop-ins as systemd last read them.
    final LinkedHashMap<String, String> loadedDropIns = new LinkedHashMap<>();

    SimulatedHost(int number, Kind kind, SimulatedInstallation installation) {
        this.installation = installation;
        this.kind = kind;
        installedVersion = installation.version();
        runningVersion = installation.version();
        shouldRun = kind != Kind.SPARE;
        enabled = kind != Kind.SPARE;
        address = installation.addresses().apply(number);
        name = "node" + number;
        machineId = Sha256.of("machine " + number).substring(0, 32);
        dropIns.put(installation.dropInPath(), cloudinitDropIn());
        reloadSystemd();
    }

    private String cloudinitDropIn() {
        var text = new StringBuilder("[Service]\n");
        text.append(environmentLine("ETCD_LISTEN_PEER_URLS", peerUrl()));
        text.append(environmentLine("ETCD_LISTEN_CLIENT_URLS", clientUrl()));
        text.append(environmentLine("ETCD_INITIAL_ADVERTISE_PEER_URLS", peerUrl()));
        text.append(environmentLine("ETCD_ADVERTISE_CLIENT_URLS", clientUrl()));
        return kind == Kind.SPARE
                ? text.toString()
                : text.append(environmentLine("ETCD_DISCOVERY", DISCOVERY_URL)).toString();
    }

    static String environmentLine(String variable, Object value) {
        return "Environment=\"" + variable + "=" + value + "\"\n";
    }

    Url clientUrl() {
        return new Url(clientScheme, address.value(), 2379);
    }

    Url peerUrl() {
        return new Url(peerScheme, address.value(), 2380);
    }

    boolean speaksSchemeOf(Url peerUrl) {
        return peerScheme.equals(peerUrl.scheme());
    }

    CallOutcome act(SimulatedSystemd systemd, Action.OnHost action) {
        return systemd.act(this, action);
    }

    boolean hasDataAside(String suffix) {
        return dataSetAside.containsKey(suffix)
                || dataDirEntries.contains("member." + suffix)
                || dataDirEntries.contains(PROXY_DIR + "." + suffix);
    }

    Optional<SimulatedMemberData> dataIn(String directory) {
        return Optional.ofNullable(dataSetAside.get(directory.replace(installation.dataDirectory() + "/member.", "")));
    }

    void setAside(String suffix) {
        data.ifPresent(own -> dataSetAside.put(suffix, own));
        data = Optional.empty();
        corrupt = false;
        rename(PROXY_DIR, PROXY_DIR + "." + suffix);
    }

    void copyData(String suffix, Instant now) {
        data.ifPresent(own -> dataSetAside.putIfAbsent(suffix, own.copy(now)));
        dataDirEntries.add("member." + suffix + ".cksum");
    }

    void putBack(String suffix) {
        data = Optional.ofNullable(dataSetAside.remove(suffix));
        rename(PROXY_DIR + "." + suffix, PROXY_DIR);
    }

    private void rename(String from, String to) {
        if (dataDirEntries.remove(from)) {
            dataDirEntries.add(to);
        }
    }

    /// Whether etcd would start as a proxy: its data says so, or its discovery token is full and it has no data.
    boolean startsAsProxy() {
        return dataDirEntries.contains(PROXY_DIR)
                || (kind == Kind.PROXY && data.isEmpty() && environment().containsKey("ETCD_DISCOVERY"));
    }

    void becomeProxy() {
        dataDirEntries.add(PROXY_DIR);
        running = true;
    }

    /// Whether systemd is about to start etcd.
    boolean isAboutToStart() {
        return shouldRun && !running && !masked && !isLocked();
    }

    boolean isLocked() {
        return dropIns.containsKey(StartLock.path(installation.unit()));
    }

    void runEtcd(SimulatedMemberData own) {
        data = Optional.of(own);
        process = Optional.of(new SimulatedMember(this, own));
        pid++;
        running = true;
    }

    void stopEtcd() {
        dependents.values().forEach(SimulatedDependentUnit::stopWithEtcd);
        process = Optional.empty();
        running = false;
    }

    void wipeData() {
        stopEtcd();
        data = Optional.empty();
        corrupt = false;
    }

    /// etcd ends with an error, and systemd will start it again.
    void exitWithError(String words) {
        stopEtcd();
        exitMessage = words;
        restarts++;
        writeJournal(installation.unit() + ": Main process exited, code=exited, status=1/FAILURE");
    }

    Optional<String> downgradeError(SimulatedMemberData of) {
        return of.clusterVersion
                .filter(cluster -> runningVersion.compareTo(cluster) < 0)
                .map(cluster -> "cluster cannot be downgraded (current version: " + runningVersion
                        + " is lower than determined cluster version: " + VersionStep.line(cluster) + ").");
    }

    /// Sends a line of the unit's journal to the current readers.
    void writeJournal(String line) {
        journalReaders.forEach(reader -> reader.accept(line));
    }

    String bootId() {
        return Sha256.of(name + " boot " + bootCount).substring(0, 32);
    }

    boolean cannotStart() {
        return failsAtStart || !mounted || !dataOwner.equals(USER);
    }

    boolean isAnswering() {
        return running && !frozen && !isCutOff;
    }

    /// The variables that a start would see: the unit's own and those of the drop-ins that systemd has read.
    SortedMap<String, String> environment() {
        var variables = new TreeMap<String, String>();
        variables.put("ETCD_NAME", machineId);
        variables.put("ETCD_DATA_DIR", installation.dataDirectory());
        return applyDropIns(variables);
    }

    SortedMap<String, String> applyDropIns(SortedMap<String, String> variables) {
        loadedDropIns.values().stream().flatMap(String::lines).forEach(line -> {
            if (line.startsWith("Environment=\"") && line.endsWith("\"")) {
                var assignment = line.substring("Environment=\"".length(), line.length() - 1);
                var equals = assignment.indexOf('=');
                variables.put(assignment.substring(0, equals), assignment.substring(equals + 1));
            } else if (line.startsWith("UnsetEnvironment=")) {
                variables.remove(line.substring("UnsetEnvironment=".length()));
            }
        });
        return variables;
    }

    /// A file in /etc hides one of the same name in /run. Their paths sort that way.
    void reloadSystemd() {
        loadedDropIns.clear();
        var byName = new TreeMap<String, String>();
        dropIns.keySet().forEach(path -> byName.putIfAbsent(fileName(path), path));
        byName.values().forEach(path -> loadedDropIns.put(path, dropIns.getOrDefault(path, "")));
        needsReload = false;
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    WalResult readWal(String directory, long databaseBytes) {
        return running
                ? new WalResult.NotRead(address + ": a process holds files in " + directory + "; stop it first.")
                : readWalInUse(directory, databaseBytes);
    }

    WalResult readWalInUse(String directory, long databaseBytes) {
        return visibleData()
                .filter(_ -> directory.equals(installation.dataDirectory()))
                .or(() -> dataIn(directory))
                .<WalResult>map(own -> new WalResult.Read(
                        own.logEnd(),
                        readDatabase(own)
                                .map(stored -> stored.withBytes(databaseBytes)
                                        .ownedBy(new WalIdentity(own.member, own.cluster))),
                        Optional.of(own.readV2Writes()).filter(_ -> hasV2Clients())))
                .orElseGet(() -> new WalResult.NotRead(address + ": " + directory + " holds no log."));
    }

    Optional<DatabaseEnd> readDatabase(SimulatedMemberData own) {
        return runningVersion.has(Capability.SNAPSHOTS)
                ? Optional.of(databaseReader.apply(enablesV2 ? own.withoutKeys() : own))
                : Optional.empty();
    }

    /// Whether all writes go through the v2 API, and leave the database of etcd 3 empty.
    boolean hasV2Clients() {
        return enablesV2 || !runningVersion.has(Capability.SNAPSHOTS);
    }

    Optional<SimulatedMemberData> visibleData() {
        return data.filter(_ -> mounted);
    }

    HostView.Facts facts(boolean withFocus) {
        var wal = visibleData().map(own -> new WalIdentity(own.member, own.cluster));
        var names = new TreeSet<>(dataDirEntries);
        wal.ifPresent(_ -> names.add("member"));
        dataSetAside.keySet().forEach(suffix -> names.add("member." + suffix));
        var directory = HostView.DataDirectory.of(
                        installation.dataDirectory(), true, "700", dataOwner, List.copyOf(names), wal)
                .withTimes(visibleData().map(SimulatedMemberData::times));
        var absent = List.of(new Symptoms.AbsentMount("/dev/sdb1", installation.dataDirectory(), "", true));
        var units = dependents.entrySet().stream()
                .map(unit -> unit.getValue().toUnitFacts(unit.getKey()))
                .toList();
        return new HostView.Facts(
                machineId,
                bootId(),
                name,
                Duration.ZERO,
                new HostView.Unit(unitFacts()),
                masked && !withFocus ? Optional.empty() : Optional.of(directory),
                freeBytes,
                data.isPresent() ? WAL_BYTES : 0,
                Optional.of(installedVersion),
                List.of("/usr/bin/etcdutl", "/usr/bin/etcdctl"),
                mounted ? Symptoms.NONE : Symptoms.NONE.withAbsentMounts(absent),
                Map.of(),
                new DependentUnits(units, true));
    }

    HostView.UnitFacts unitFacts() {
        return new HostView.UnitFacts(
                installation.unit(),
                masked
                        ? "/run/systemd/system.control/" + installation.unit()
                        : "/usr/lib/systemd/system/" + installation.unit(),
                masked ? "" : USER,
                masked ? "masked" : "loaded",
                running ? "active" : isAboutToStart() ? "activating" : "inactive",
                running ? "running" : isAboutToStart() ? "auto-restart" : "dead",
                masked ? "no" : "always",
                restarts,
                needsReload,
                dropIns.entrySet().stream()
                        .map(file -> new HostView.DropIn(file.getKey(), Sha256.of(file.getValue())))
                        .sorted(Comparator.comparing(HostView.DropIn::fileName))
                        .toList(),
                masked
                        ? List.of()
                        : loadedDropIns.keySet().stream()
                                .filter(path -> !StartLock.isLockFile(path))
                                .toList(),
                masked ? new TreeMap<>() : environment(),
                List.of(),
                masked ? List.of() : List.of("/usr/bin/etcd"),
                running ? pid : 0,
                masked ? "masked-runtime" : enabled ? "enabled" : "disabled",
                Optional.empty(),
                settingsFiles.entrySet().stream()
                        .map(file -> new HostView.DropIn(file.getKey(), Sha256.of(file.getValue())))
                        .toList(),
                Optional.empty());
    }
}
