package dev.quorate.core.clienterror;

import dev.quorate.core.annotation.Copyable;
import java.util.List;
import java.util.stream.Stream;

/// One row of the table of errors. All its texts are the table's own, so nothing of a paste is ever repeated.
///
/// - `name`: the error as an answer quotes it
/// - `signs`: each identifies it. `a & b` is the text `a` in a paste that also has `b`.
/// - `facts`: what an answer shows of the cluster
/// - `codes`: the findings that can cause it. If there is one, its cure is advised in place of `cure`.
/// - `change`: a change of etcd's settings that helps if `cure` does not; may be empty
@Copyable
public record ClientError(
        String name,
        List<String> signs,
        Kind kind,
        String meaning,
        List<ErrorFact> facts,
        List<String> codes,
        String cure,
        String change)
        implements ClientErrorBuilder.With {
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
        return withSigns(Stream.concat(signs.stream(), Stream.of(more)).toList());
    }

    /// Replaces the signs, for a name that would match too much.
    ClientError onlyAs(String... others) {
        return withSigns(List.of(others));
    }

    ClientError withShownFacts(ErrorFact... shown) {
        return withFacts(List.of(shown));
    }

    ClientError causedBy(String... ids) {
        return withCodes(List.of(ids));
    }

    ClientError orChange(String sentences) {
        return withChange(sentences);
    }

    boolean followsOutage() {
        return kind == Kind.OUTAGE || kind == Kind.VAGUE;
    }
}
