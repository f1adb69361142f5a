package dev.quorate.store.json;

import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter.Inclusion;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.upgrade.JsonUpgrades;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Converts an event to JSON and back. Only what was approved may run, so a plan must have the digest of its request.
public final class EventCodec {
    private final StrictJson<RunEvent> json = new StrictJson<>(JsonUpgrades.MAPPER, RunEvent.class, "the event");

    public String write(RunId run, long sequence, RunEvent event) {
        var where = describeEvent(run, sequence);
        var body = json.write(where, event);
        requireDigest(where, event, body);
        return body;
    }

    public RunEvent read(RunId run, long sequence, String body) {
        var where = describeEvent(run, sequence);
        var event = json.read(where, body);
        requireDigest(where, event, body);
        return event;
    }

    /// If no digest is stored, then the upgrade has just computed it from the stored plan.
    private static void requireDigest(String where, RunEvent event, String body) {
        if (event instanceof RunEvent.Proposed(var request, _, _)
                && !textAt("/request/digest", body).isEmpty()) {
            requireSameDigest(
                    where,
                    StoredJson.digestOf(textAt("/request/plan", body)).hex(),
                    request.digest().hex());
        }
    }

    public static void requireSameDigest(String where, String digest, String writtenDigest) {
        if (!digest.equals(writtenDigest)) {
            throw new StoreException(where + " cannot be trusted: its plan has the digest " + digest
                    + " and was written with " + writtenDigest);
        }
    }

    /// Returns a part of the JSON character for character, or "" if it has no such part.
    private static String textAt(String pointer, String body) {
        try (var whole = StoredJson.MAPPER.createParser(body.toCharArray())) {
            var filter = new JsonPointerBasedFilter(pointer);
            if (new FilteringParserDelegate(whole, filter, Inclusion.ONLY_INCLUDE_ALL, false).nextToken() == null) {
                return "";
            }
            var start = (int) whole.currentTokenLocation().getCharOffset();
            whole.skipChildren().finishToken();
            return body.substring(start, (int) whole.currentLocation().getCharOffset());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String describeEvent(RunId run, long sequence) {
        return "event " + sequence + " of run " + run;
    }
}
