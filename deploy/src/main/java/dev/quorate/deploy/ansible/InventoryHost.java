package dev.quorate.deploy.ansible;

import dev.quorate.core.cluster.members.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// One host of an inventory. A variable is resolved when it is asked for, so one that is not needed cannot refuse.
/// Where Ansible has two names for a setting, the one with `ssh` in it wins.
public record InventoryHost(String name, HostVariables variables) {
    private static final String ENDPOINT_ADVICE =
            "Write the address itself there, or name a member with --endpoints HOST.";
    private static final String SSH_CONFIG_ADVICE =
            "Write the value itself there. Or put it into ~/.ssh/config, and use --endpoints HOST.";
    private static final List<String> ETCD_IP_VARIABLES = List.of("access_ip", "ip");
    private static final Pattern SSH_OPTION =
            Pattern.compile("(?is)(proxyjump|proxycommand|user|port|identityfile)[\\s=]+(.+)");

    /// What Ansible hands to `ssh`: an address, or a name of ~/.ssh/config.
    public Address sshName() throws InventoryException {
        var written = variables.resolveFirst(ENDPOINT_ADVICE, "ansible_ssh_host", "ansible_host");
        return parseAddress("ansible_host", written.orElse(name));
    }

    /// Where etcd is expected: Kubespray's `access_ip` or `ip`, else where Ansible logs in. `onSkipped` hears of a
    /// variable that cannot be used while another can.
    public Address etcdAddress(Consumer<String> onSkipped) throws InventoryException {
        for (var variable : ETCD_IP_VARIABLES) {
            try {
                var value = variables.resolveFirst(ENDPOINT_ADVICE, variable);
                if (value.isPresent()) {
                    return parseAddress(variable, value.get());
                }
            } catch (InventoryException e) {
                if (sshName().value().equals(name) && !name.contains(".")) {
                    throw e;
                }
                onSkipped.accept(e.line().replace(ENDPOINT_ADVICE, "I try its other addresses."));
            }
        }
        return sshName();
    }

    /// Whether one of its names and addresses is this one.
    public boolean hasAddress(Address address) {
        for (var variable : List.of("inventory_hostname", "access_ip", "ip", "ansible_ssh_host", "ansible_host")) {
            try {
                var value = variables.resolveFirst("", variable);
                if (value.filter(address.value()::equalsIgnoreCase).isPresent()) {
                    return true;
                }
            } catch (InventoryException _) {
                // `etcdAddress` has told of it.
            }
        }
        return false;
    }

    /// How Ansible logs in, as options of `ssh` in the order in which they win. Only those that say who logs in and by
    /// which way are taken, so that `ssh -G` runs and writes nothing. `onOmitted` hears of what else matters.
    public List<String> sshOptions(boolean withUser, Consumer<String> onOmitted) throws InventoryException {
        var options = new ArrayList<String>();
        if (withUser) {
            var instead = "Name the login with --ssh-user.";
            resolveMatching("[A-Za-z_][\\w.-]{0,31}", "a login", instead, "ansible_ssh_user", "ansible_user")
                    .ifPresent(user -> options.add("-oUser=" + user));
        }
        resolveMatching("[1-9]\\d{0,4}", "a port", SSH_CONFIG_ADVICE, "ansible_ssh_port", "ansible_port")
                .ifPresent(port -> options.add("-oPort=" + port));
        try {
            var form = "[^\"\\p{Cntrl}]+";
            resolveMatching(form, "a path", "", "ansible_ssh_private_key_file", "ansible_private_key_file")
                    .ifPresent(key -> options.add("-oIdentityFile=\"" + key + "\""));
        } catch (InventoryException e) {
            onOmitted.accept(e.line() + "Your own ssh has to find that key.");
        }
        options.addAll(0, parseSshArguments("ansible_ssh_args", onOmitted));
        options.addAll(parseSshArguments("ansible_ssh_common_args", onOmitted));
        options.addAll(parseSshArguments("ansible_ssh_extra_args", onOmitted));
        return options;
    }

    private List<String> parseSshArguments(String variable, Consumer<String> onOmitted) throws InventoryException {
        var arguments = variables.resolveFirst(SSH_CONFIG_ADVICE, variable).orElse("");
        var words = ShellWords.split(arguments, false)
                .orElseThrow(() -> variables.invalidVariable(variable, "a quote is not closed", "Close it."));
        var options = new ArrayList<String>();
        for (var at = 0; at < words.size(); at++) {
            var word = words.get(at);
            if (!word.matches("(?s)-[oJlpiF].*")) {
                continue;
            }
            var value = word.length() == 2 && at + 1 < words.size() ? words.get(++at) : word.substring(2);
            var option = SSH_OPTION.matcher(
                    switch (word.charAt(1)) {
                        case 'J' -> "ProxyJump=" + value;
                        case 'l' -> "User=" + value;
                        case 'p' -> "Port=" + value;
                        case 'i' -> "IdentityFile=" + value;
                        case 'o' -> value;
                        default -> "";
                    });
            if (option.matches()) {
                options.add("-o" + option.group(1) + "=" + option.group(2));
            } else if (word.startsWith("-F")) {
                onOmitted.accept(variable + " names " + value + ", which I do not read. If the hosts need it, add it to"
                        + " ~/.ssh/config with Include.");
            }
        }
        return options;
    }

    private Optional<String> resolveMatching(String form, String kind, String instead, String... names)
            throws InventoryException {
        var value = variables.resolveFirst(instead, names);
        if (value.isPresent() && !value.get().matches(form)) {
            throw variables.invalidVariable(
                    names[names.length - 1], "it is not " + kind + commentHint(value.get()), instead);
        }
        return value;
    }

    private Address parseAddress(String variable, String text) throws InventoryException {
        var bare = text.replaceFirst("^\\[(.*)]$", "$1");
        if (!Address.isValid(bare)) {
            throw variables.invalidVariable(variable, "it is not an address" + commentHint(text), ENDPOINT_ADVICE);
        }
        return new Address(bare);
    }

    private static String commentHint(String value) {
        return value.contains("#")
                ? " (under [GROUP:vars], a # after a value without quotes is part of the value)"
                : "";
    }
}
