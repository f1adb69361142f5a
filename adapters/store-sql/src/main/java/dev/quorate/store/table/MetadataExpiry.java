package dev.quorate.store.table;

import dev.quorate.core.run.RunId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Jdbi;

/// Deletes what a chat's metadata says of the messages of old runs and incidents. The ids of both contain the time at
/// which they began. Metadata that belongs to no chat is never touched, because decisions rely on it.
public record MetadataExpiry(Jdbi database) {
    private static final Duration RETENTION = Duration.ofDays(90);
    private static final Pattern TIME_IN_ID = Pattern.compile("(?s).*(\\d{8}-\\d{6}).*");
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Does nothing while messages wait for the chat, because they may need any of it.
    public void deleteExpired(String chat, List<RunId> openRuns, Instant now) {
        database.useTransaction(transaction -> {
            if (transaction
                            .select("select count(*) from letter where chat = ?", chat)
                            .mapTo(Long.class)
                            .one()
                    > 0) {
                return;
            }
            var watched = transaction
                    .select("select word from memo where chat = 'watch' and (name like 'turns/%' or name like"
                            + " 'told/%')")
                    .mapTo(String.class)
                    .list();
            var inUse = openRuns + " " + watched;
            var oldest = TIME_FORMAT.format(now.minus(RETENTION));
            var expired = transaction
                    .select("select name, word from memo where chat = ?", chat)
                    .map((row, _) -> Map.entry(row.getString("name"), row.getString("word")))
                    .filter(row -> isExpired(row.getKey(), row.getValue(), oldest, inUse))
                    .map(Map.Entry::getKey)
                    .list();
            expired.forEach(name -> transaction.execute("delete from memo where chat = ? and name = ?", chat, name));
        });
    }

    private static boolean isExpired(String name, String word, String oldest, String inUse) {
        // Only a waiting message needs these.
        if (name.startsWith("announced/") || name.startsWith("explained/")) {
            return true;
        }
        var id = TIME_IN_ID.matcher(name.startsWith("plan/") || name.startsWith("thread/") ? word : name);
        return id.matches() && id.group(1).compareTo(oldest) < 0 && !inUse.contains(id.group(1));
    }
}
