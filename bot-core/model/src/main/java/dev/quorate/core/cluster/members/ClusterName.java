package dev.quorate.core.cluster.members;

/// The name that the configuration gives a cluster.
public record ClusterName(String value) {
    public ClusterName {
        if (!Address.isValid(value)) {
            throw new IllegalArgumentException("not a name of a cluster: " + value);
        }
    }

    /// Checks whether this typed name matches the other, ignoring case.
    public boolean means(ClusterName other) {
        return value.equalsIgnoreCase(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
