package dev.quorate.deploy.ansible;

import dev.quorate.core.cluster.members.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The hosts of etcd's group in an inventory.
///
/// - `unread`: why files of the inventory were left out, a sentence for each
public record AnsibleInventory(List<InventoryHost> hosts, List<String> unread) {
    public static final AnsibleInventory NONE = new AnsibleInventory(List.of(), List.of());

    /// `source` is a file or a folder. Only the first `most` hosts are read.
    public static AnsibleInventory read(Path source, int most) throws InventoryException {
        var files = new InventoryFiles(source);
        var names = findEtcdHosts(source, files.groups());
        if (names.isEmpty()) {
            var advice = files.skippedFileReasons().stream().findFirst();
            throw new InventoryException(source + " has no host in a group whose name contains etcd. "
                    + advice.orElse("Name a member instead, with --endpoints HOST."));
        }
        var hosts = new ArrayList<InventoryHost>();
        for (var name : names.stream().limit(most).toList()) {
            hosts.add(new InventoryHost(name, new HostVariables(name, files.variablesOf(name))));
        }
        return new AnsibleInventory(List.copyOf(hosts), files.skippedFileReasons());
    }

    public Optional<InventoryHost> findHost(Address address) {
        return hosts.stream().filter(host -> host.hasAddress(address)).findFirst();
    }

    /// The usual names come first. Among other groups with `etcd` in their name none is guessed: that could be
    /// staging.
    private static List<String> findEtcdHosts(Path source, InventoryGroups groups) throws InventoryException {
        var named = groups.names().stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).contains("etcd"))
                .toList();
        var usual = named.stream()
                .filter(name -> name.matches("(?i)etcd([_-]cluster)?"))
                .toList();
        List<String> found = List.of();
        for (var name : usual.isEmpty() ? named : usual) {
            var hosts = groups.hostsOf(name);
            if (found.isEmpty()) {
                found = hosts;
            } else if (!hosts.isEmpty() && !Set.copyOf(hosts).equals(Set.copyOf(found))) {
                throw new InventoryException(source + " has several etcd groups ("
                        + String.join(", ", named.stream().limit(10).toList())
                        + "). Name a member of the right one instead, with --endpoints HOST.");
            }
        }
        return found;
    }
}
