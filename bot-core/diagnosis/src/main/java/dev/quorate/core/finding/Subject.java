package dev.quorate.core.finding;

import dev.quorate.core.cluster.members.Address;

/// What a finding is about. With the code, it tells whether two observations found the same thing.

public sealed interface Subject {

    String word();

    record Cluster() implements Subject {
        @Override
        public String word() {
            return "cluster";
        }
    }

    record Bot() implements Subject {
        @Override
        public String word() {
            return "bot";
        }
    }

    /// A host, and the member that is or should be on it.
    record Host(Address address) implements Subject {
        @Override
        public String word() {
            return address.value();
        }
    }
}
