package dev.quorate.core.port.store;

import java.util.List;
import java.util.function.Consumer;

/// The recipients of the audit record's checkpoint at the end of each run, besides that run's rooms. Somebody who can
/// change the store cannot change these copies.
///
/// - `rooms`: as the configuration writes them (`slack:C024BE91L`)
/// - `log`: takes one line for an external log; returns quickly, and reports a lost line itself
public record CheckpointRecipients(List<String> rooms, Consumer<String> log) {
    public static final CheckpointRecipients NOBODY = new CheckpointRecipients(List.of(), _ -> {});

    public CheckpointRecipients {
        rooms = List.copyOf(rooms);
    }
}
