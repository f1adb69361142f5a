package dev.quorate.core.gate.keys;

import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Counts Kubernetes objects by their kind, which a public card may show.
public final class KindCounts {

    private static final int MAX_KINDS_SHOWN = 12;

    private final Map<String, Long> counts = new TreeMap<>();

    public void add(String kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    /// Returns a sentence such as `LEAD: Deployment (2) and Secret (1).`, unless nothing was counted.
    public Optional<String> describe(String lead) {
        var parts = new ArrayList<String>();
        counts.entrySet().stream()
                .limit(MAX_KINDS_SHOWN)
                .forEach(one -> parts.add(one.getKey() + " (" + one.getValue() + ")"));
        var others = counts.values().stream()
                .skip(MAX_KINDS_SHOWN)
                .mapToLong(Long::longValue)
                .sum();
        if (others > 0) {
            parts.add("other kinds (" + others + ")");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(lead + ": " + Amounts.list(parts) + ".");
    }
}
