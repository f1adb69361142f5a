package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Function;

/// A row as it was read, not yet verified. `digest` is the digest of the run's plan when it was proposed.
record StoredEvent(RunId run, long sequence, String at, String kind, String body, String digest) {
    /// Returns the event. Throws unless the row has the expected sequence number and its parts are consistent.
    RunEntry entry(long expected, EventCodec codec) {
        var event = event(expected, text -> codec.read(run, sequence, text));
        if (event instanceof RunEvent.Proposed(var request, _, _)) {
            holdAgainstDigest(request.plan().digest().hex());
        }
        return new RunEntry(run, sequence, time(), event);
    }

    /// Reads the body as an event of a run, or of an incident.
    <E> E event(long expected, Function<String, E> reader) {
        if (sequence != expected) {
            throw new StoreException(EventCodec.where(run, expected) + " is missing: the next one is " + sequence);
        }
        var event = reader.apply(body);
        if (!CoreShapes.kind(event.getClass()).equals(kind)) {
            throw wrong("its kind is `" + kind + "` and its body that of another");
        }
        return event;
    }

    /// Only what was approved may run. A plan that reads back differently is not the one that people voted on.
    private void holdAgainstDigest(String now) {
        if (!now.equals(digest)) {
            throw wrong("its plan has the digest " + now + " and was written with " + digest);
        }
    }

    Instant time() {
        try {
            return Instant.parse(at);
        } catch (DateTimeException _) {
            throw wrong("the field at does not hold a time");
        }
    }

    private StoreException wrong(String why) {
        return new StoreException(EventCodec.where(run, sequence) + " cannot be believed: " + why);
    }
}
