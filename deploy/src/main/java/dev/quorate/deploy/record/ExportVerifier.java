package dev.quorate.deploy.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.SealedEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Verifies the export of a run or an incident from `quorate record export --format json` against its own hashes. It
/// reads the file once, event by event, so the file may be larger than memory.
public final class ExportVerifier {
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
    private AuditCheckpoint claimedCheckpoint = AuditCheckpoint.EMPTY;
    private long eventCount;
    private String runHash = "";
    private Optional<SealedEvent> lastEvent = Optional.empty();
    private Optional<String> firstMismatch = Optional.empty();
    private boolean witnessFound;
    private final boolean isPlanOfIncident;
    /// The runs that the incident's own events name, and those that the file has.
    private final Set<String> referencedPlans = new TreeSet<>();

    private final Set<String> includedPlans = new TreeSet<>();

    private ExportVerifier(Optional<AuditCheckpoint> witness, boolean isPlanOfIncident) {
        this.isPlanOfIncident = isPlanOfIncident;
        this.witness = witness;
    }

    /// `witness` must be a checkpoint at one of this run's events, such as the one in the run's last message. The
    /// export cannot verify any other.
    public static RecordVerification verify(Path file, Optional<AuditCheckpoint> witness) {
        try (var json = JSON.createParser(file.toFile())) {
            var read = new ExportVerifier(witness, false);
            read.readDocument(json);
            return read.result();
        } catch (JsonProcessingException e) {
            return failVerification("It is not complete JSON.");
        } catch (IOException e) {
            return failVerification("It cannot be read: " + e.getMessage() + ".");
        }
    }

    private void readDocument(JsonParser json) throws IOException {
        if (json.nextToken() == JsonToken.START_OBJECT) {
            readFields(json);
            if (json.nextToken() != null) {
                firstMismatch = firstMismatch.or(() -> Optional.of("It has extra text after its end."));
            }
        }
    }

    private void readFields(JsonParser json) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            readField(json.currentName(), json);
        }
    }

    private void readPlans(JsonParser json) throws IOException {
        if (isPlanOfIncident || !json.isExpectedStartArrayToken()) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() == JsonToken.START_OBJECT) {
            var plan = new ExportVerifier(witness, true);
            plan.readFields(json);
            if (plan.result() instanceof RecordVerification.Broken(var why)) {
                firstMismatch = firstMismatch.or(() -> Optional.of("In the export of a plan: " + why));
            }
            witnessFound |= plan.witnessFound;
            includedPlans.add(plan.run);
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            firstMismatch = firstMismatch.or(() -> Optional.of("`plans` holds something that is not an export."));
        }
    }

    private void readField(String name, JsonParser json) throws IOException {
        json.nextToken();
        switch (name) {
            case "format" -> format = json.getValueAsString("");
            case "run" -> run = json.getValueAsString("");
            case "checkpoint" -> claimedCheckpoint = parseCheckpoint(json.readValueAsTree());
            case "events" -> readEvents(json);
            case "plans" -> readPlans(json);
            default -> json.skipChildren();
        }
    }

    private void readEvents(JsonParser json) throws IOException {
        if (json.isExpectedStartArrayToken()) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                readEvent(json.readValueAsTree());
            }
        }
    }

    private static AuditCheckpoint parseCheckpoint(JsonNode json) {
        return new AuditCheckpoint(
                json.path("position").asLong(), json.path("head").asText(), "");
    }

    private void readEvent(JsonNode json) {
        eventCount++;
        if (firstMismatch.isEmpty()) {
            firstMismatch = FIELDS.equals(fieldNames(json))
                    ? checkNextEvent(parseSealedEvent(json))
                    : Optional.of("Event " + eventCount + " does not have the fields of an event.");
        }
    }

    private Optional<String> checkNextEvent(SealedEvent event) {
        var before = lastEvent;
        lastEvent = Optional.of(event);
        runHash = event.extendRunHash(runHash);
        findPlanId(event).ifPresent(referencedPlans::add);
        if (event.sequence() != eventCount
                || before.filter(one -> !one.run().equals(event.run())).isPresent()) {
            return Optional.of("Event " + eventCount + " of run " + event.run() + " is missing.");
        }
        return RecordVerification.findMismatch(before, event).or(() -> checkAgainstWitness(event));
    }

    private static Optional<String> findPlanId(SealedEvent event) {
        try {
            return event.kind().equals("plan-asked")
                    ? Optional.of(JSON.readTree(event.body()).at("/run/value").asText())
                    : Optional.empty();
        } catch (JsonProcessingException _) {
            // Its hash does not match either.
            return Optional.empty();
        }
    }

    private Optional<String> checkAgainstWitness(SealedEvent event) {
        var kept = witness.filter(one -> one.position() == event.position());
        witnessFound = witnessFound || kept.isPresent();
        return kept.filter(one -> !event.head().startsWith(one.head()))
                .map(_ -> "Event " + event.sequence() + " does not match the checkpoint.")
                .or(() -> kept.filter(one -> !runHash.startsWith(one.ofRun()))
                        .map(_ -> "An event before event " + event.sequence() + " does not match the checkpoint."));
    }

    private RecordVerification result() {
        if (!FORMAT.equals(format) && !INCIDENT_FORMAT.equals(format)) {
            return failVerification("It is not an export of a run: `format` is not " + FORMAT
                    + ". Write one with `quorate record export RUN --format json`.");
        }
        return firstMismatch
                .or(() -> lastEvent.isEmpty() ? Optional.of("It holds no events.") : checkLastEvent(lastEvent.get()))
                .<RecordVerification>map(RecordVerification.Broken::new)
                .orElseGet(() -> new RecordVerification.Intact(claimedCheckpoint));
    }

    private Optional<String> checkLastEvent(SealedEvent end) {
        if (!end.run().equals(run)) {
            return Optional.of("Its header names run " + run + ", but its events belong to run " + end.run() + ".");
        }
        if (claimedCheckpoint.position() != end.position()
                || !claimedCheckpoint.head().equals(end.head())) {
            return Optional.of("It ends before its own checkpoint. Events are missing after " + end.position() + ".");
        }
        if (INCIDENT_FORMAT.equals(format) && !includedPlans.equals(referencedPlans)) {
            return Optional.of(
                    "The incident has the plans " + referencedPlans + ", but the file has " + includedPlans + ".");
        }
        return witness.filter(_ -> !witnessFound && !isPlanOfIncident)
                .map(kept -> "It ends at position " + end.position() + " and holds no event at " + kept.position()
                        + ", where the checkpoint was taken. Its end was cut off, or the checkpoint belongs to"
                        + " another run.");
    }

    private static List<String> fieldNames(JsonNode event) {
        var names = new ArrayList<String>();
        event.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static SealedEvent parseSealedEvent(JsonNode json) {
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

    private static RecordVerification failVerification(String firstMismatch) {
        return new RecordVerification.Broken(firstMismatch);
    }
}
