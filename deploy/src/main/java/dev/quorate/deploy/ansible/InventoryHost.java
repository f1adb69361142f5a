package dev.quorate.deploy.ansible;

import dev.quorate.core.cluster.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// One host of an inventory. A variable is resolved when it is asked for, so one that is not needed cannot refuse.
/// Where Ansible has two names for a setting, the one with `ssh` in it wins.
public final class InventoryHost {
    private static final String BY_ENDPOINT = "Write the address itself there, or name a member with --endpoints HOST.";
    private static final String BY_SSH_CONFIG =
            "Write the value itself there. Or put it into ~/.ssh/config, and use --endpoints HOST.";
    private static final List<String> OF_ETCD = List.of("access_ip", "ip");
    private static final Pattern OPTION =
            Pattern.compile("(?is)(proxyjump|proxycommand|user|port|identityfile)[\\s=]+(.+)");

    private final String name;
    private final HostVariables variables;

    InventoryHost(String name, HostVariables variables) {
        this.name = name;
        this.variables = variables;
    }

    public String name() {
        return name;
    }

    /// What Ansible hands to `ssh`: an address, or a name of ~/.ssh/config.
    public Address sshName() throws InventoryException {
        var written = variables.resolveFirst(BY_ENDPOINT, "ansible_ssh_host", "ansible_host");
        return parseAddress("ansible_host", written.orElse(name));
    }

    /// Where etcd is expected: Kubespray's `access_ip` or `ip`, else where Ansible logs in. `passedOver` hears of a
    /// variable that cannot be used while another can.
    public Address etcdAddress(Consumer<String> passedOver) throws InventoryException {
        for (var variable : OF_ETCD) {
            try {
                var value = variables.resolveFirst(BY_ENDPOINT, variable);
                if (value.isPresent()) {
                    return parseAddress(variable, value.get());
                }
            } catch (InventoryException e) {
                if (sshName().value().equals(name) && !name.contains(".")) {
                    throw e;
                }
                passedOver.accept(e.line().replace(BY_ENDPOINT, "I try its other addresses."));
            }
        }
        return sshName();
    }

    /// Whether one of its names and addresses is this one.
    public boolean isAt(Address address) {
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
    /// which way are taken, so that `ssh -G` runs and writes nothing. `leftOut` hears of what else matters.
    public List<String> sshOptions(boolean withUser, Consumer<String> leftOut) throws InventoryException {
        var options = new ArrayList<String>();
        if (withUser) {
            var instead = "Name the login with --ssh-user.";
            resolveMatching("[A-Za-z_][\\w.-]{0,31}", "a login", instead, "ansible_ssh_user", "ansible_user")
                    .ifPresent(user -> options.add("-oUser=" + user));
        }
        resolveMatching("[1-9]\\d{0,4}", "a port", BY_SSH_CONFIG, "ansible_ssh_port", "ansible_port")
                .ifPresent(port -> options.add("-oPort=" + port));
        try {
            var form = "[^\"\\p{Cntrl}]+";
            resolveMatching(form, "a path", "", "ansible_ssh_private_key_file", "ansible_private_key_file")
                    .ifPresent(key -> options.add("-oIdentityFile=\"" + key + "\""));
        } catch (InventoryException e) {
            leftOut.accept(e.line() + "Your own ssh has to find that key.");
        }
        options.addAll(0, parseSshArguments("ansible_ssh_args", leftOut));
        options.addAll(parseSshArguments("ansible_ssh_common_args", leftOut));
        options.addAll(parseSshArguments("ansible_ssh_extra_args", leftOut));
        return options;
    }

    private List<String> parseSshArguments(String variable, Consumer<String> leftOut) throws InventoryException {
        var arguments = variables.resolveFirst(BY_SSH_CONFIG, variable).orElse("");
        var words = ShellWords.split(arguments, false)
                .orElseThrow(() -> variables.invalidVariable(variable, "a quote is not closed", "Close it."));
        var options = new ArrayList<String>();
        for (var at = 0; at < words.size(); at++) {
            var word = words.get(at);
            if (!word.matches("(?s)-[oJlpiF].*")) {
                continue;
            }
            var value = word.length() == 2 && at + 1 < words.size() ? words.get(++at) : word.substring(2);
            var option = OPTION.matcher(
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
                leftOut.accept(variable + " names " + value + ", which I do not read. If the hosts need it, add it to"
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
            throw variables.invalidVariable(variable, "it is not an address" + commentHint(text), BY_ENDPOINT);
        }
        return new Address(bare);
    }

    private static String commentHint(String value) {
        return value.contains("#")
                ? " (under [GROUP:vars], a # after a value without quotes is part of the value)"
                : "";
    }
}
