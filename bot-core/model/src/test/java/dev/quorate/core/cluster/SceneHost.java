package dev.quorate.core.cluster;

import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.versions.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One host of a scene, every fact a field: etcd2.service with a discovery URL in a drop-in, running, with
/// its log.
public final class SceneHost {
    public final Address address;
    public String machineId;
    public String bootId;
    public String hostName;
    public Duration skew = Duration.ofMillis(3);
    public Optional<HostView.Owner> owner = Optional.empty();
    public Optional<HostView.Unreached> unreached = Optional.empty();

    public String unit = "etcd2.service";
    public String fragmentPath = "/usr/lib/systemd/system/etcd2.service";
    public String user = "etcd";
    public String loadState = "loaded";
    public String activeState = "active";
    public String subState = "running";
    public int restarts;
    public boolean needsReload;
    public final List<HostView.DropIn> dropIns = new ArrayList<>();
    public final List<String> loadedDropIns = new ArrayList<>();
    public final TreeMap<String, String> environment = new TreeMap<>();
    public final List<String> environmentFiles = new ArrayList<>();
    public List<String> arguments = List.of("/usr/bin/etcd2");
    public long mainPid = 1001;
    public String enablement = "enabled";
    public Optional<HostView.ConfigFile> configFile = Optional.empty();
    public final List<HostView.DropIn> settingsFiles = new ArrayList<>();
    public Optional<Container> container = Optional.empty();

    public String dataPath = "/var/lib/etcd2";
    public String dataMode = "700";
    public Optional<String> dataOwner = Optional.empty();
    public final List<String> entries = new ArrayList<>(List.of("member"));
    public Optional<WalIdentity> wal;
    public Optional<LogEnd> end = Optional.empty();
    public Optional<DatabaseEnd> database = Optional.empty();
    public Optional<DataTimes> times = Optional.empty();
    public boolean damaged;
    public boolean dataKnown = true;
    public long freeBytes = 800L << 20;
    public long memberBytes = 150L << 20;
    public Optional<Version> installed = Version.parse("3.4.23");
    public Symptoms symptoms = Symptoms.NONE;
    public List<String> tools = List.of("/usr/bin/etcdutl", "/usr/bin/etcdctl");
    public Map<String, Version> toolVersions = Map.of();

    public SceneHost(int number) {
        address = Scene.address(number);
        machineId = "c0ffee00000000000000000000000" + (100 + number);
        bootId = "b007" + number;
        hostName = "node" + number;
        wal = Optional.of(new WalIdentity(Scene.id(number), Scene.CLUSTER));
        addDropIn("/etc/systemd/system/etcd2.service.d/20-cloudinit.conf", "0a".repeat(32));
        environment.put("ETCD_NAME", "node" + number);
        environment.put("ETCD_DATA_DIR", "/var/lib/etcd2");
        environment.put("ETCD_DISCOVERY", "http://10.0.1.254:7379/v2/keys/discovery/lab");
    }

    public void addDropIn(String path, String sha256) {
        dropIns.add(new HostView.DropIn(path, sha256));
        loadedDropIns.add(path);
    }

    /// Makes systemd restart etcd again and again without success. The member keeps its log.
    public void crashLoops() {
        activeState = "activating";
        subState = "auto-restart";
        mainPid = 0;
        restarts = 12;
    }

    /// Stopped and masked, as a fence leaves it: systemd computes nothing then.
    public void fenced() {
        loadState = "masked";
        activeState = "inactive";
        subState = "dead";
        mainPid = 0;
        loadedDropIns.clear();
        environment.clear();
        arguments = List.of();
    }

    public void wiped() {
        entries.remove("member");
        wal = Optional.empty();
    }

    public void isUnreached(HostView.Obstacle obstacle, String why, String instead) {
        unreached = Optional.of(new HostView.Unreached(address, evidence(), obstacle, why, instead));
    }

    public HostView view() {
        return unreached
                .<HostView>map(view -> view)
                .orElseGet(() -> new HostView.Reached(address, evidence(), facts()));
    }

    private HostView.Facts facts() {
        return new HostView.Facts(
                machineId,
                bootId,
                hostName,
                skew,
                owner.orElseGet(() -> new HostView.Unit(unitFacts())),
                dataKnown ? Optional.of(data()) : Optional.empty(),
                freeBytes,
                memberBytes,
                installed,
                tools,
                symptoms,
                toolVersions,
                DependentUnits.NONE);
    }

    private HostView.DataDirectory data() {
        var data = HostView.DataDirectory.of(dataPath, true, dataMode, dataOwner.orElse(user), entries, wal)
                .withTimes(times);
        return damaged ? data.damaged(database) : data.withLogAndDatabase(end, database);
    }

    /// Marks the data as read, with this revision and committed index, written before the look.
    public void holds(long revision, long index, Shared shared) {
        end = Optional.of(new LogEnd(2, index, index, 2, false));
        database = Optional.of(DatabaseEnd.of(revision, index)
                .withNewest(Optional.of(new StoredChange("6b6579", revision, revision, new TreeMap<>())))
                .withShared(shared));
        times = Optional.of(new DataTimes(
                Scene.AT.minus(Duration.ofMinutes(39)), Optional.of(Scene.AT.minus(Duration.ofDays(40)))));
    }

    private HostView.UnitFacts unitFacts() {
        return new HostView.UnitFacts(
                unit,
                fragmentPath,
                user,
                loadState,
                activeState,
                subState,
                "always",
                restarts,
                needsReload,
                dropIns,
                loadedDropIns,
                environment,
                environmentFiles,
                arguments,
                mainPid,
                enablement,
                configFile,
                settingsFiles,
                container);
    }

    private Evidence evidence() {
        return new Evidence(Scene.AT, "ssh " + address, Duration.ofMillis(40));
    }
}
