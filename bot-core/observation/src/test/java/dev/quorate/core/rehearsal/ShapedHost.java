package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A host of a [ClusterShape], whose unit file has etcd's settings as variables.
class ShapedHost extends SimulatedHost {
    static final String TLS_FOLDER = "/etc/etcd/tls";

    final ClusterShape shape;
    final String memberName;

    /// What the host's own files say, by variable.
    final SortedMap<String, String> settings = new TreeMap<>();

    /// Whether the running etcd is outside the unit. It outlives a stop, and keeps the unit's own from starting.
    boolean isStray;

    ShapedHost(int number, ClusterShape shape, SimulatedInstallation installation) {
        super(number, number <= shape.members() ? Kind.MEMBER : Kind.SPARE, installation);
        this.shape = shape;
        memberName = shape.runner() == ClusterShape.Runner.STATEFUL_SET ? "etcd-" + (number - 1) : name;
        clientScheme = shape.tls().clientScheme;
        peerScheme = shape.tls().peerScheme;
        dropIns.clear();
        loadedDropIns.clear();
        settings.put("ETCD_NAME", memberName);
        settings.put("ETCD_DATA_DIR", installation.dataDirectory());
        settings.put("ETCD_LISTEN_CLIENT_URLS", clientScheme + "://0.0.0.0:2379");
        settings.put("ETCD_LISTEN_PEER_URLS", peerScheme + "://0.0.0.0:2380");
        settings.put("ETCD_ADVERTISE_CLIENT_URLS", clientUrl().toString());
        settings.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", peerUrl().toString());
        addTlsFiles(clientScheme, "ETCD_");
        addTlsFiles(peerScheme, "ETCD_PEER_");
    }

    private void addTlsFiles(String scheme, String prefix) {
        if (scheme.equals("https")) {
            settings.put(prefix + "CERT_FILE", TLS_FOLDER + "/etcd.crt");
            settings.put(prefix + "KEY_FILE", TLS_FOLDER + "/etcd.key");
            settings.put(prefix + "TRUSTED_CA_FILE", TLS_FOLDER + "/ca.crt");
        }
    }

    final boolean hidesVersion() {
        return shape.omission() == ClusterShape.Omission.NO_VERSION;
    }

    /// The settings that the next start passes to etcd.
    SortedMap<String, String> passedSettings() {
        return applyDropIns(new TreeMap<>(settings));
    }

    List<String> arguments() {
        return List.of(hidesVersion() ? "/opt/bin/run-etcd" : "/usr/bin/etcd");
    }

    Optional<Container> container() {
        return Optional.empty();
    }

    /// With etcd's default for the member list: the member itself, at the address of its default route.
    @Override
    final SortedMap<String, String> environment() {
        var all = passedSettings();
        var advertised = all.getOrDefault("ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://" + address + ":2380");
        all.putIfAbsent("ETCD_INITIAL_CLUSTER", all.getOrDefault("ETCD_NAME", "default") + "=" + advertised);
        return all;
    }

    @Override
    CallOutcome act(SimulatedSystemd systemd, Action.OnHost action) {
        if (isStray && action.effects().stops()) {
            masked = true;
            shouldRun = false;
            return new CallOutcome.Done(List.of());
        }
        if (action instanceof Action.RestoreData restore
                && restore.program().endsWith("etcdctl")
                && installedVersion.isAtLeast(3, 6, 0)) {
            return new CallOutcome.Refused("etcdctl has no command `snapshot restore`");
        }
        return super.act(systemd, action);
    }

    @Override
    final void stopEtcd() {
        super.stopEtcd();
        isStray = false;
    }

    @Override
    final HostView.Facts facts(boolean withFocus) {
        var usual = super.facts(withFocus || showsSettings());
        var tools = installedVersion.hasEtcdutl() ? usual.tools() : List.of("/usr/bin/etcdctl");
        return usual.withMachineId(machineId)
                .withHostName(name)
                .withFreeBytes(freeBytes)
                .withEtcdVersion(hidesVersion() || !showsSettings() ? Optional.empty() : usual.etcdVersion())
                .withTools(tools)
                .withToolVersions(tools.stream().collect(Collectors.toMap(tool -> tool, _ -> installedVersion)));
    }

    @Override
    final HostView.UnitFacts unitFacts() {
        var usual = super.unitFacts();
        var container = showsSettings() ? container() : Optional.<Container>empty();
        var isUp = running && !isStray;
        return new HostView.UnitFacts(
                usual.name(),
                usual.fragmentPath(),
                container.isPresent() ? "" : usual.user(),
                usual.loadState(),
                isUp ? "active" : isWanted() ? "activating" : "inactive",
                isUp ? "running" : isWanted() ? "auto-restart" : idleState(),
                usual.restart(),
                restarts,
                needsReload,
                usual.dropIns(),
                usual.loadedDropIns(),
                masked || container.isPresent() ? new TreeMap<>() : passedSettings(),
                List.of(),
                showsSettings() ? arguments() : List.of(),
                isUp ? pid : 0,
                showsSettings() ? (enabled ? "enabled" : "disabled") : usual.enablement(),
                Optional.empty(),
                usual.settingsFiles(),
                container);
    }

    @Override
    final boolean isAboutToStart() {
        return isWanted() && !running;
    }

    /// Whether etcd is started whenever it does not run.
    boolean isWanted() {
        return shouldRun && !masked && !isLocked();
    }

    boolean showsSettings() {
        return !masked;
    }

    String idleState() {
        return "dead";
    }
}
