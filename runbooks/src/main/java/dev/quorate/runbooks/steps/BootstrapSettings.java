package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The settings with which an empty member joins, as etcd variables, and the settings that conflict with them.
///
/// - `others`: all current members. Joining compares only peer URLs and needs unique names.
/// - `name`: the joining member's name
/// - `more`: other variables that replace the member's own for the join
public record BootstrapSettings(List<Peer> others, String name, List<Url> own, Map<String, String> more) {

    BootstrapSettings withVariables(Map<String, String> variables) {
        return new BootstrapSettings(others, name, own, variables);
    }

    public record Peer(String name, List<Url> peerUrls) {}

    /// What must be set for the joining start.
    public SortedMap<String, String> settings() {
        var settings = new TreeMap<>(more);
        settings.put("ETCD_INITIAL_CLUSTER", initialCluster());
        settings.put("ETCD_INITIAL_CLUSTER_STATE", "existing");
        return settings;
    }

    /// Returns the settings for starting a one-member cluster. etcd then drops the uncommitted end of the log, but
    /// keeps what its database has already applied from it. A member that joined from that log would lack those
    /// changes. `withSnapshot` truncates the log at once, so that after a restart joiners get the database.
    public static SortedMap<String, String> forceNewCluster(boolean withSnapshot) {
        var settings = new TreeMap<>(Map.of("ETCD_FORCE_NEW_CLUSTER", "true"));
        if (withSnapshot) {
            settings.put("ETCD_SNAPSHOT_COUNT", "1");
        }
        return settings;
    }

    String initialCluster() {
        var seats = new ArrayList<>(others);
        seats.add(new Peer(name, own));
        return seats.stream()
                .flatMap(peer -> peer.peerUrls().stream().map(url -> peer.name() + "=" + url))
                .collect(Collectors.joining(","));
    }

    /// Whether this key is a bootstrap setting. Discovery has a dozen keys since 3.6, and more may come. Any that
    /// names a discovery source keeps etcd from starting if `initial-cluster` is set too.
    static boolean isBootstrapKey(String key) {
        return key.startsWith("discovery") || key.equals("initial-cluster") || key.equals("initial-cluster-state");
    }

    static boolean isBootstrapVariable(String variable) {
        return SettingNames.isVariable(variable) && isBootstrapKey(SettingNames.toFlag(variable));
    }

    static boolean isBootstrapFlag(String flag) {
        return flag.startsWith("-") && isBootstrapKey(flag.replaceFirst("--?", ""));
    }

    /// Converts `--initial-cluster` to `ETCD_INITIAL_CLUSTER`.
    static String toVariable(String flag) {
        return SettingNames.toVariable(flag.replaceFirst("--?", ""));
    }
}
