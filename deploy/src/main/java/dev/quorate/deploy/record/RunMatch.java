package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqlAuditRecord;
import java.util.Locale;
import java.util.stream.Stream;

/// The run or incident that a user means by an argument: its ID, or the first characters of a plan's digest or of
/// an incident's short id.
public sealed interface RunMatch {
    record OneRun(RunId run) implements RunMatch {}

    record OneIncident(IncidentId incident) implements RunMatch {}

    /// `line` says why no single run matches, and what to type.
    record None(String line) implements RunMatch {}

    static RunMatch find(SqlAuditRecord audit, String word) {
        var exact =
                audit.runs().stream().filter(run -> run.value().equals(word)).toList();
        var fits = exact.isEmpty() && word.length() >= Digest.SHORTEST
                ? audit.findRunsByDigest(word.toLowerCase(Locale.ROOT))
                : exact;
        var incidents =
                audit.incidents().all().stream().filter(id -> id.matches(word)).toList();
        var names = Stream.concat(fits.stream(), incidents.stream())
                .map(Object::toString)
                .toList();
        return switch (names.size()) {
            case 1 -> fits.isEmpty() ? new OneIncident(incidents.getFirst()) : new OneRun(fits.getFirst());
            case 0 -> new None(describeNoMatch(word));
            default ->
                new None(word + " matches " + names.size() + (incidents.isEmpty() ? " runs: " : " runs and incidents: ")
                        + String.join(", ", names) + "; write one of these");
        };
    }

    private static String describeNoMatch(String word) {
        return word.length() < Digest.SHORTEST
                ? word + " is too short; write the run's id or at least " + Digest.SHORTEST
                        + " characters of its plan's id"
                : "no run is called " + word + "; `quorate record list` shows them all";
    }
}
