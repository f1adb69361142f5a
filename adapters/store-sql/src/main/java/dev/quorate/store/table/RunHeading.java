package dev.quorate.store.table;

import com.fasterxml.jackson.core.JsonFactory;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A run's entry in the list of runs, read without loading its events or checking their signatures. `end` is empty if
/// the run is open, or if its first and last events lack the data.
public record RunHeading(RunId run, String at, String cluster, Place place, String digest, Optional<Ending> end) {
    /// Reads only the start of a proposal, which holds title and asker. A whole one has tens of kilobytes.
    static final String QUERY = """
        select r.*, f.at, substr(f.body, 1, 1000) as proposal, l.kind, substr(l.body, 1, 100) as closing
        from run r
        left join run_event f on f.run_id = r.id and f.sequence = 1
        left join run_event l on l.run_id = r.id
          and l.sequence = (select max(sequence) from run_event where run_id = r.id)
        where %s order by r.number desc
        """.formatted(RunTables.IS_RUN);

    private static final JsonFactory JSON = new JsonFactory();

    public record Ending(String state, String title, String asker) {}

    static RunHeading of(ResultSet row) throws SQLException {
        var proposal = readColumn(row, "proposal");
        var closed = readColumn(row, "kind").equals("closed");
        var closing = readColumn(row, "closing");
        // An end that is damaged, or of a newer version, is left to whoever reads the events.
        var state = findJsonField(closing, "state")
                .filter(_ -> closed && closing.contains("\"closed\""))
                .filter(word ->
                        Stream.of(RunState.values()).map(RunState::label).anyMatch(word::equals));
        return new RunHeading(
                new RunId(readColumn(row, "id")),
                readColumn(row, "at"),
                readColumn(row, "cluster"),
                new Place(readColumn(row, "place_room"), readColumn(row, "place_thread")),
                readColumn(row, "digest"),
                state.flatMap(word -> findJsonField(proposal, "title")
                        .flatMap(title ->
                                findJsonField(proposal, "asker").map(asker -> new Ending(word, title, asker)))));
    }

    private static String readColumn(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static Optional<String> findJsonField(String beginning, String name) {
        try (var json = JSON.createParser(beginning)) {
            while (json.nextToken() != null) {
                if (name.equals(json.currentName())) {
                    return Optional.ofNullable(json.nextTextValue());
                }
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
