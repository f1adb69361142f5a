package dev.quorate.core.incident;

/// A finding of an incident, as the store keeps it.
///
/// - `code`: the id of the finding's code
/// - `host`: empty if it is not about one host
public record IncidentFault(String code, String host, Role role, String summary) {

    public enum Role {
        /// It says what is wrong, and not why.
        SYMPTOM,
        CAUSE,
        /// The cluster has lost data, or its members hold different data.
        DATA_LOSS
    }

    /// Equal for the same kind of finding about the same thing, whatever its figures.
    public String key() {
        return code + "/" + host;
    }
}
