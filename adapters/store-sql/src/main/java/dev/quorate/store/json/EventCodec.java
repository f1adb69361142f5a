package dev.quorate.store.json;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;

/// Converts an event to JSON and back.
public final class EventCodec {
    private final StrictJson<RunEvent> json = new StrictJson<>(RunEvent.class, "the event");

    public String write(RunId run, long sequence, RunEvent event) {
        return json.write(describeEvent(run, sequence), StoredForm.of(event));
    }

    public RunEvent read(RunId run, long sequence, String body) {
        return json.read(describeEvent(run, sequence), body);
    }

    public static String describeEvent(RunId run, long sequence) {
        return "event " + sequence + " of run " + run;
    }
}
