package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.members.Address;

/// A host that is to become a member, and its member name. Both use only the characters of an [Address], so that they
/// are safe in a command line, a list of `NAME=URL` and YAML.
public record NewHost(String name, Address address) {
    public NewHost {
        if (!Address.isValid(name) || !isValidAddress(address.value())) {
            throw new IllegalArgumentException("not a new host: " + name + " at " + address);
        }
    }

    /// An address has no port, so a colon means IPv6. Other members must be able to connect to it.
    public static boolean isValidAddress(String text) {
        return Address.isValid(text)
                && !text.equals("0.0.0.0")
                && (!text.contains(":")
                        || (text.matches("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*") && !text.equals("::")));
    }
}
