package dev.quorate.deploy.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.journal.SealedEvent;
import dev.quorate.journal.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Verifies the export of a run or an incident from `quorate record export --format json` against its own hashes. It
/// reads the file once, event by event, so the file may be larger than memory.
public final class RecordFile {
    static final String FORMAT = "quorate-record-1";

    /// An export like a run's, with the exports of the incident's plans under `plans`.
    static final String INCIDENT_FORMAT = "quorate-incident-1";

    private static final List<String> FIELDS =
            List.of("position", "previous", "run", "sequence", "at", "kind", "body", "head");

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final Optional<AuditCheckpoint> witness;
    private String format = "";
    private String run = "";
    private AuditCheckpoint said = AuditCheckpoint.EMPTY;
    private long events;
    private String ofRun = "";
    private Optional<SealedEvent> last = Optional.empty();
    private Optional<String> first = Optional.empty();
    private boolean witnessed;
    private final boolean isPlanOfIncident;
    /// The runs that the incident's own events name, and those that the file has.
    private final Set<String> namedPlans = new TreeSet<>();

    private final Set<String> includedPlans = new TreeSet<>();

    private RecordFile(Optional<AuditCheckpoint> witness, boolean isPlanOfIncident) {
        this.isPlanOfIncident = isPlanOfIncident;
        this.witness = witness;
    }

    /// `witness` must be a checkpoint at one of this run's events, such as the one in the run's last message. The
    /// export cannot verify any other.
    public static Verification verify(Path file, Optional<AuditCheckpoint> witness) {
        try (var json = JSON.createParser(file.toFile())) {
            var read = new RecordFile(witness, false);
            read.all(json);
            return read.verification();
        } catch (JsonProcessingException e) {
            return broken("It is not complete JSON.");
        } catch (IOException e) {
            return broken("It cannot be read: " + e.getMessage() + ".");
        }
    }

    private void all(JsonParser json) throws IOException {
        if (json.nextToken() == JsonToken.START_OBJECT) {
            fields(json);
            if (json.nextToken() != null) {
                first = first.or(() -> Optional.of("It has extra text after its end."));
            }
        }
    }

    private void fields(JsonParser json) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            field(json.currentName(), json);
        }
    }

    private void plans(JsonParser json) throws IOException {
        if (isPlanOfIncident || !json.isExpectedStartArrayToken()) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() == JsonToken.START_OBJECT) {
            var plan = new RecordFile(witness, true);
            plan.fields(json);
            if (plan.verification() instanceof Verification.Broken(var why)) {
                first = first.or(() -> Optional.of("In the export of a plan: " + why));
            }
            witnessed |= plan.witnessed;
            includedPlans.add(plan.run);
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            first = first.or(() -> Optional.of("`plans` holds something that is no export."));
        }
    }

    private void field(String name, JsonParser json) throws IOException {
        json.nextToken();
        switch (name) {
            case "format" -> format = json.getValueAsString("");
            case "run" -> run = json.getValueAsString("");
            case "checkpoint" -> said = checkpoint(json.readValueAsTree());
            case "events" -> events(json);
            case "plans" -> plans(json);
            default -> json.skipChildren();
        }
    }

    private void events(JsonParser json) throws IOException {
        if (json.isExpectedStartArrayToken()) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                event(json.readValueAsTree());
            }
        }
    }

    private static AuditCheckpoint checkpoint(JsonNode json) {
        return new AuditCheckpoint(
                json.path("position").asLong(), json.path("head").asText());
    }

    private void event(JsonNode json) {
        events++;
        if (first.isEmpty()) {
            first = FIELDS.equals(fields(json))
                    ? next(sealed(json))
                    : Optional.of("Event " + events + " does not have the fields of an event.");
        }
    }

    private Optional<String> next(SealedEvent event) {
        var before = last;
        last = Optional.of(event);
        ofRun = event.ofRun(ofRun);
        planOf(event).ifPresent(namedPlans::add);
        if (event.sequence() != events
                || before.filter(one -> !one.run().equals(event.run())).isPresent()) {
            return Optional.of("Event " + events + " of run " + event.run() + " is missing.");
        }
        return Verification.mismatch(before, event).or(() -> another(event));
    }

    private static Optional<String> planOf(SealedEvent event) {
        try {
            return event.kind().equals("plan-asked")
                    ? Optional.of(JSON.readTree(event.body()).at("/run/value").asText())
                    : Optional.empty();
        } catch (JsonProcessingException _) {
            // Its hash does not match either.
            return Optional.empty();
        }
    }

    private Optional<String> another(SealedEvent event) {
        var kept = witness.filter(one -> one.position() == event.position());
        witnessed = witnessed || kept.isPresent();
        return kept.filter(one -> !event.head().startsWith(one.head()))
                .map(_ -> "Event " + event.sequence() + " does not match the checkpoint.")
                .or(() -> kept.filter(one -> !ofRun.startsWith(one.ofRun()))
                        .map(_ -> "An event before event " + event.sequence() + " does not match the checkpoint."));
    }

    private Verification verification() {
        if (!FORMAT.equals(format) && !INCIDENT_FORMAT.equals(format)) {
            return broken("It is not an export of a run: `format` is not " + FORMAT
                    + ". Write one with `quorate record export RUN --format json`.");
        }
        return first.or(() -> last.isEmpty() ? Optional.of("It holds no events.") : end(last.get()))
                .<Verification>map(Verification.Broken::new)
                .orElseGet(() -> new Verification.Whole(said));
    }

    private Optional<String> end(SealedEvent end) {
        if (!end.run().equals(run)) {
            return Optional.of("Its header names run " + run + ", but its events belong to run " + end.run() + ".");
        }
        if (said.position() != end.position() || !said.head().equals(end.head())) {
            return Optional.of("It ends before its own checkpoint. Events are missing after " + end.position() + ".");
        }
        if (INCIDENT_FORMAT.equals(format) && !includedPlans.equals(namedPlans)) {
            return Optional.of(
                    "The incident has the plans " + namedPlans + ", but the file has " + includedPlans + ".");
        }
        return witness.filter(_ -> !witnessed && !isPlanOfIncident)
                .map(kept -> "It ends at position " + end.position() + " and holds no event at " + kept.position()
                        + ", where the checkpoint was taken. Its end was cut off, or the checkpoint belongs to"
                        + " another run.");
    }

    private static List<String> fields(JsonNode event) {
        var names = new ArrayList<String>();
        event.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static SealedEvent sealed(JsonNode json) {
        return new SealedEvent(
                json.path("position").asLong(),
                json.path("previous").asText(),
                json.path("run").asText(),
                json.path("sequence").asLong(),
                json.path("at").asText(),
                json.path("kind").asText(),
                json.path("body").asText(),
                json.path("head").asText());
    }

    private static Verification broken(String first) {
        return new Verification.Broken(first);
    }
}
