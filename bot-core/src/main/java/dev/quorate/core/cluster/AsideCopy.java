package dev.quorate.core.cluster;

import java.util.Optional;

/// A `member` directory that was set aside or copied, and the revision of its database.
///
/// - `revision`: 0 if it could not be read
/// - `stranded`: it is the data of an undone lone start, and its newest write is not known to be anywhere else
/// - `database`: what was read of it, which can tell on which side of a [HistoryBreak] it is
public record AsideCopy(Address host, String path, long revision, boolean stranded, Optional<DatabaseEnd> database) {
    public AsideCopy(Address host, String path, DatabaseEnd database) {
        this(host, path, database.revision(), false, Optional.of(database));
    }

    public AsideCopy(Address host, String path, long revision, boolean stranded) {
        this(host, path, revision, stranded, Optional.empty());
    }

    public AsideCopy(Address host, String path, long revision) {
        this(host, path, revision, false);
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
