package dev.quorate.core.rehearsal;

import java.nio.charset.StandardCharsets;
import java.util.List;

/// Adds what the clients of a test do with the keys.
public final class SimulatedValues extends RehearsalValues {

    SimulatedValues(SimulatedCluster cluster) {
        super(cluster::write, cluster::readRevision);
    }

    /// A client creates these keys, each with its name as its value. Returns the revision.
    public long create(List<String> names) {
        var keys = names.stream()
                .map(name -> toFields(name, StandardCharsets.ISO_8859_1.encode(name)))
                .toList();
        return apply(keys, List.of());
    }

    public void delete(List<String> names) {
        apply(List.of(), names);
    }

    /// The present values, in the order of their keys.
    public List<String> list() {
        return keysAt(NOW).values().stream()
                .map(key -> StandardCharsets.ISO_8859_1
                        .decode(key.value().duplicate())
                        .toString())
                .toList();
    }

    synchronized boolean isUsed() {
        return byRevision.size() > 1;
    }
}
