package dev.quorate.core.changelog;

import dev.quorate.core.port.KeyChange;
import java.time.Instant;

/// One record in a file of the log.
///
/// A file begins with `QCL1`. A record is `length u32, CRC-32C u32` and that many bytes, all big-endian. They are
/// `flags u8, revision u64, Unix milliseconds u64, mvccpb.KeyValue` for a change, and `flags u8, id u64, seconds u64`
/// for a lease.
public sealed interface ChangeRecord {

    /// `at` is when the bot received the change. It `isLate` if the bot was catching up, so it was made earlier.
    record Received(KeyChange change, Instant at, boolean isLate) implements ChangeRecord {}

    /// It follows the first change that names the lease, because the bot has to ask for it.
    record LeaseTtl(long lease, long seconds) implements ChangeRecord {}
}
