package dev.quorate.core.detect.reboot;

import java.util.Locale;

/// The kinds of reasons in a [RebootVerdict], in the order in which to act on them. Scripts go by the ids, so a
/// constant must never be renamed.
public enum RebootCode {
    PLAN_UNDER_WAY(Weight.OBJECTION),
    CANNOT_SEE(Weight.OBJECTION),
    NO_QUORUM(Weight.OBJECTION),
    ONLY_COPY(Weight.OBJECTION),
    DATA_IN_DOUBT(Weight.OBJECTION),
    ALARM(Weight.OBJECTION),
    TOO_FEW_VOTERS(Weight.OBJECTION),
    SHARED_HOST(Weight.OBJECTION),
    LOSES_QUORUM(Weight.OBJECTION),
    DATA_IN_MEMORY(Weight.OBJECTION),
    WOULD_NOT_START(Weight.OBJECTION),
    NOT_ENABLED(Weight.OBJECTION),
    UNSAFE_START(Weight.OBJECTION),
    NOT_SERVING(Weight.OBJECTION),
    HOST_NOT_READY(Weight.OBJECTION),
    HOST_NOT_INSPECTED(Weight.MISSING_FACT),
    SEPARATE_DISK(Weight.MISSING_FACT),
    START_UNCHECKED(Weight.MISSING_FACT),
    STORE_UNREADABLE(Weight.MISSING_FACT),
    NOT_A_MEMBER(Weight.NOTE),
    LEARNER(Weight.NOTE),
    KEEPS_QUORUM(Weight.NOTE),
    ALREADY_DOWN(Weight.NOTE),
    START_CHECKED(Weight.NOTE),
    VERSION_CHANGES(Weight.NOTE),
    DATABASE_FULL(Weight.NOTE),
    PLAN_WAITING(Weight.NOTE),
    NO_STORE(Weight.NOTE),
    LEADER(Weight.NOTE);

    public enum Weight {
        /// The answer is no.
        OBJECTION,
        /// Something could not be checked. The answer is no, unless the asker accepts that.
        MISSING_FACT,
        /// It does not change the answer.
        NOTE
    }

    private final Weight weight;

    RebootCode(Weight weight) {
        this.weight = weight;
    }

    public Weight weight() {
        return weight;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
