package dev.quorate.store.table;

import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/// A row that marks the whole store as a backup or as an accepted older copy, with a time. It is not signed, because
/// no rule depends on it: a forger can only make open runs end, or silence a warning.
public enum StoreLabel {
    /// This is a backup that no bot has accepted yet. It tells a bot about a restore even on a new machine.
    BACKUP,
    /// A bot has dealt with this being an older copy. The other bots need not do that again.
    ACCEPTED;

    private static final String FROM_CLAUSE = " from memo where chat = 'record' and name = ?";

    /// Keeps an earlier time: a copy of a backup is as old as that.
    public void add(Handle handle, Instant at) {
        var insert = "insert into memo (chat, name, word) values ('record', ?, ?) on conflict (chat, name) do nothing";
        handle.execute(insert, name(), at.toString());
    }

    public Optional<Instant> read(Handle handle) {
        return handle.select("select word" + FROM_CLAUSE, name())
                .mapTo(String.class)
                .findOne()
                .map(word -> Utc.parse(word).orElse(Instant.EPOCH));
    }

    public void remove(Handle handle) {
        handle.execute("delete" + FROM_CLAUSE, name());
    }
}
