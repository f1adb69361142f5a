package dev.quorate.core.cluster.data;

/// One entry of a Raft log. Members of one history have equal entries at each committed index.
///
/// Term and index are not enough to tell two histories apart: members whose disks were rolled back use the same terms
/// again. `checksum` covers the start of the entry's request.
public record LogEntry(long term, long index, int checksum) {}
