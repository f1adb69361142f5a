package dev.quorate.core.history;

/// One state of a key, as etcd reports it.
///
/// - `key`: its bytes in hex, because a key need not be text
/// - `created`: the revision at which it was created; 0 for a deletion
/// - `modified`: the revision of this state
/// - `version`: how often it was written since it was created; 0 if that and `checksum` are not known
/// - `checksum`: of its value; 0 if the value was not read
public record KeyVersion(String key, long created, long modified, long version, long checksum) {
    boolean isDeletion() {
        return created == 0;
    }
}
