package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.ansible.InventoryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What `init` takes from an Ansible inventory: where etcd is, and how the person logs in there.
final class InventoryImporter {
    private final AnsibleInventory inventory;
    private final SetupDialog dialog;
    private final Set<String> printedLines = new HashSet<>();

    InventoryImporter(AnsibleInventory inventory, SetupDialog dialog) {
        this.inventory = inventory;
        this.dialog = dialog;
    }

    /// Typed endpoints say which cluster is meant, so beside them an inventory that cannot be used is only mentioned.
    static AnsibleInventory read(ConnectionOptions connectionOptions, SetupDialog dialog) throws SetupException {
        if (connectionOptions.inventory().isEmpty()) {
            return AnsibleInventory.NONE;
        }
        try {
            var inventory = AnsibleInventory.read(connectionOptions.inventory().get(), ClusterDiscovery.MAX_ENDPOINTS);
            inventory.unread().stream().limit(5).forEach(why -> dialog.say("Left out of the inventory: " + why));
            return inventory;
        } catch (InventoryException e) {
            if (connectionOptions.endpoints().isEmpty()) {
                throw new SetupException(e.line());
            }
            dialog.say("I take no logins from the inventory. " + e.line());
            return AnsibleInventory.NONE;
        }
    }

    List<String> listEndpoints() throws SetupException {
        var addresses = new LinkedHashSet<String>();
        try {
            for (var host : inventory.hosts()) {
                var address = host.etcdAddress(this::sayOnce).value();
                addresses.add(address.contains(":") ? "[" + address + "]" : address);
            }
        } catch (InventoryException e) {
            throw new SetupException(e.line());
        }
        return List.copyOf(addresses);
    }

    /// The login as Ansible would make it: its options first, then ~/.ssh/config under the name that it uses.
    OpenSsh.Login findLogin(OpenSsh ssh, Address member, Optional<String> user)
            throws SetupException, InterruptedException {
        try {
            var host = inventory.findHost(member).orElse(null);
            return host == null
                    ? ssh.resolveLogin(member, user, member, sharedSshOptions(member, user.isEmpty()))
                    : ssh.resolveLogin(member, user, host.sshName(), host.sshOptions(user.isEmpty(), this::sayOnce));
        } catch (InventoryException e) {
            throw new SetupException(e.line());
        }
    }

    /// A member may advertise an address that the inventory does not have. What all hosts share holds for it too.
    private List<String> sharedSshOptions(Address member, boolean withUser) throws InventoryException {
        var all = new ArrayList<List<String>>();
        for (var host : inventory.hosts()) {
            all.add(host.sshOptions(withUser, this::sayOnce));
        }
        if (all.stream().distinct().count() > 1) {
            sayOnce("No host of the inventory has the address " + member + ", and their logins differ. Check the login"
                    + " for " + member + " below.");
        }
        return all.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(option -> all.stream().allMatch(options -> options.contains(option)))
                .toList();
    }

    private void sayOnce(String line) {
        if (printedLines.add(line)) {
            dialog.say(TextEscaper.escapeLine(line));
        }
    }
}
