package dev.quorate.store.table;

import dev.quorate.core.json.CoreTypeIntrospector;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.text.Utc;
import dev.quorate.store.json.EventCodec;
import java.time.Instant;
import java.util.function.Function;

/// A row as it was read, not yet verified. `digest` is the digest of the run's plan when it was proposed.
public record StoredEvent(RunId run, long sequence, String at, String kind, String body, String digest) {
    /// Returns the event. Throws unless the row has the expected sequence number and its parts are consistent.
    RunEntry toEntry(long expected, EventCodec codec) {
        var event = parseEvent(expected, text -> codec.read(run, sequence, text));
        if (event instanceof RunEvent.Proposed(var request, _, _)) {
            EventCodec.requireSameDigest(
                    EventCodec.describeEvent(run, sequence), request.digest().hex(), digest);
        }
        return new RunEntry(run, sequence, parseTime(), event);
    }

    /// Reads the body as an event of a run, or of an incident.
    public <E> E parseEvent(long expected, Function<String, E> reader) {
        if (sequence != expected) {
            throw new StoreException(
                    EventCodec.describeEvent(run, expected) + " is missing: the next one is " + sequence);
        }
        var event = reader.apply(body);
        if (!CoreTypeIntrospector.kebabCaseName(event.getClass()).equals(kind)) {
            throw corruptException("its kind is `" + kind + "` and its body that of another");
        }
        return event;
    }

    public Instant parseTime() {
        return Utc.parse(at).orElseThrow(() -> corruptException("the field at does not hold a time"));
    }

    private StoreException corruptException(String why) {
        return new StoreException(EventCodec.describeEvent(run, sequence) + " cannot be trusted: " + why);
    }
}
