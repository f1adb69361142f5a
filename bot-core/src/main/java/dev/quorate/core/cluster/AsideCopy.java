package dev.quorate.core.cluster;

/// A `member` directory that was set aside or copied, and the revision of its database.
///
/// - `revision`: 0 if it could not be read
/// - `stranded`: it is the data of an undone lone start, and its newest write is not known to be anywhere else
public record AsideCopy(Address host, String path, long revision, boolean stranded) {
    public AsideCopy(Address host, String path, long revision) {
        this(host, path, revision, false);
    }

    /// What follows `member.` in its name.
    public String suffix() {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
