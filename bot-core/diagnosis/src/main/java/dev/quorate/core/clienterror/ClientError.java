package dev.quorate.core.clienterror;

import java.util.List;
import java.util.stream.Stream;

/// One row of the table of errors. All its texts are the table's own, so nothing of a paste is ever repeated.
///
/// - `name`: the error as an answer quotes it
/// - `signs`: each identifies it. `a & b` is the text `a` in a paste that also has `b`.
/// - `facts`: what an answer shows of the cluster
/// - `codes`: the findings that can cause it. If there is one, its cure is advised in place of `cure`.
/// - `change`: a change of etcd's settings that helps if `cure` does not; may be empty
public record ClientError(
        String name,
        List<String> signs,
        Kind kind,
        String meaning,
        List<ErrorFact> facts,
        List<String> codes,
        String cure,
        String change) {
    enum Kind {
        /// Only the client's request is at fault.
        REQUEST,
        /// Only the findings in `codes` can cause it.
        SPECIFIC,
        /// Any member that is down or slow can cause it too.
        OUTAGE,
        /// Like OUTAGE, but clients add it to more exact errors. So it counts only where it stands alone.
        VAGUE
    }

    public ClientError {
        signs = List.copyOf(signs);
        facts = List.copyOf(facts);
        codes = List.copyOf(codes);
    }

    /// Begins a row whose name is also its first sign.
    static ClientError of(String name, Kind kind, String meaning, String cure) {
        return new ClientError(name, List.of(name), kind, meaning, List.of(), List.of(), cure, "");
    }

    ClientError or(String... more) {
        var all = Stream.concat(signs.stream(), Stream.of(more)).toList();
        return new ClientError(name, all, kind, meaning, facts, codes, cure, change);
    }

    /// Replaces the signs, for a name that would match too much.
    ClientError onlyAs(String... others) {
        return new ClientError(name, List.of(others), kind, meaning, facts, codes, cure, change);
    }

    ClientError withShownFacts(ErrorFact... shown) {
        return new ClientError(name, signs, kind, meaning, List.of(shown), codes, cure, change);
    }

    ClientError causedBy(String... ids) {
        return new ClientError(name, signs, kind, meaning, facts, List.of(ids), cure, change);
    }

    ClientError orChange(String sentences) {
        return new ClientError(name, signs, kind, meaning, facts, codes, cure, sentences);
    }

    boolean followsOutage() {
        return kind == Kind.OUTAGE || kind == Kind.VAGUE;
    }
}
