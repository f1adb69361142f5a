package dev.quorate.core.cluster;

/// Two counts between which most keys were deleted.
public record KeyFall(KeyCount before, KeyCount after) {
    public boolean isInBulk() {
        return before.fellInBulkTo(after);
    }
}
