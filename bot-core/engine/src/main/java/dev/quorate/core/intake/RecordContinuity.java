package dev.quorate.core.intake;

/// What a starting engine knows about its audit record: whether it is the newest, or an older copy that lacks a later
/// denial. Nothing on a disk can prove that it is the newest, because the whole disk may have been put back.
public enum RecordContinuity {
    /// This process wrote the audit record's last event a moment ago, as at a reload. Everything counts.
    UNBROKEN,
    /// Any other start. Plans wait and runs go on, but an approval of a waiting plan must be given again.
    UNKNOWN,
    /// The audit record is known to be an older copy. Its open plans and runs are ended as they are.
    WENT_BACK
}
