package dev.quorate.core.cluster.data;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.Address;
import java.util.Optional;

/// A `member` directory that was set aside or copied, and the revision of its database.
///
/// - `revision`: 0 if it could not be read
/// - `stranded`: it is the data of an undone lone start, and its newest write is not known to be anywhere else
/// - `database`: what was read of it, which can tell on which side of a [HistoryBreak] it is
/// - `isLogRead`: whether the bot has tried to read its write-ahead log, which it does only before a card
@Copyable
public record AsideCopy(
        Address host, String path, long revision, boolean stranded, Optional<DatabaseEnd> database, boolean isLogRead)
        implements AsideCopyBuilder.With {
    public static AsideCopy of(Address host, String path, DatabaseEnd database) {
        return new AsideCopy(host, path, database.revision(), false, Optional.of(database), false);
    }

    public static AsideCopy of(Address host, String path, long revision) {
        return new AsideCopy(host, path, revision, false, Optional.empty(), false);
    }

    /// `owner` is empty if etcd could not start from that log.
    public AsideCopy withLog(Optional<WalIdentity> owner) {
        return withDatabase(database.map(stored -> owner.map(stored::ownedBy).orElse(stored)))
                .withIsLogRead(true);
    }

    /// Whether its log has turned out to be damaged, missing, or somebody else's.
    public boolean lacksLogOf(WalIdentity member) {
        return isLogRead && !database.flatMap(DatabaseEnd::owner).equals(Optional.of(member));
    }

    /// The name of its directory.
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Its name as a word of a command, with `_` for each character that a command cannot have.
    public String word() {
        return name().replaceAll("[^\\w.:-]", "_");
    }

    /// What follows `member.` in its name.
    public String suffix() {
        return name().substring(name().indexOf('.') + 1);
    }
}
