package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.ansible.InventoryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What `init` takes from an Ansible inventory: where etcd is, and how the person logs in there.
final class FromInventory {
    private final AnsibleInventory inventory;
    private final Dialog dialog;
    private final Set<String> said = new HashSet<>();

    FromInventory(AnsibleInventory inventory, Dialog dialog) {
        this.inventory = inventory;
        this.dialog = dialog;
    }

    /// Typed endpoints say which cluster is meant, so beside them an inventory that cannot be used is only mentioned.
    static AnsibleInventory read(Hints hints, Dialog dialog) throws CannotSetUp {
        if (hints.inventory().isEmpty()) {
            return AnsibleInventory.NONE;
        }
        try {
            var inventory = AnsibleInventory.read(hints.inventory().get(), Discovery.MOST_ENDPOINTS);
            inventory.unread().stream().limit(5).forEach(why -> dialog.say("Left out of the inventory: " + why));
            return inventory;
        } catch (InventoryException e) {
            if (hints.endpoints().isEmpty()) {
                throw new CannotSetUp(e.line());
            }
            dialog.say("I take no logins from the inventory. " + e.line());
            return AnsibleInventory.NONE;
        }
    }

    List<String> endpoints() throws CannotSetUp {
        var addresses = new LinkedHashSet<String>();
        try {
            for (var host : inventory.hosts()) {
                var address = host.etcdAddress(this::say).value();
                addresses.add(address.contains(":") ? "[" + address + "]" : address);
            }
        } catch (InventoryException e) {
            throw new CannotSetUp(e.line());
        }
        return List.copyOf(addresses);
    }

    /// The login as Ansible would make it: its options first, then ~/.ssh/config under the name that it uses.
    OpenSsh.Login login(OpenSsh ssh, Address member, Optional<String> user) throws CannotSetUp, InterruptedException {
        try {
            var host = inventory.findHost(member);
            return host.isPresent()
                    ? ssh.login(member, user, host.get().sshName(), host.get().sshOptions(user.isEmpty(), this::say))
                    : ssh.login(member, user, member, shared(member, user.isEmpty()));
        } catch (InventoryException e) {
            throw new CannotSetUp(e.line());
        }
    }

    /// A member may advertise an address that the inventory does not have. What all hosts share holds for it too.
    private List<String> shared(Address member, boolean withUser) throws InventoryException {
        var all = new ArrayList<List<String>>();
        for (var host : inventory.hosts()) {
            all.add(host.sshOptions(withUser, this::say));
        }
        if (all.stream().distinct().count() > 1) {
            say("No host of the inventory has the address " + member + ", and their logins differ. Check the login"
                    + " for " + member + " below.");
        }
        return all.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(option -> all.stream().allMatch(options -> options.contains(option)))
                .toList();
    }

    private void say(String line) {
        if (said.add(line)) {
            dialog.say(TextEscaper.escapeLine(line));
        }
    }
}
