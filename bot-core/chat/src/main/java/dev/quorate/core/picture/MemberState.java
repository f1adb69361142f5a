package dev.quorate.core.picture;

/// The state of a member at one moment. Each has its own description, label and paint.
enum MemberState {
    /// A voter that is known to be healthy.
    HEALTHY("healthy voter", "up", FillStyle.GOOD),
    DOWN("down voter", "down", FillStyle.BAD),
    LEARNER("healthy learner, no vote", "learner", FillStyle.STRIPED),
    LEARNER_DOWN("down learner, no vote", "learner, down", FillStyle.CHECKERED),
    /// The host is not in the list of members.
    ABSENT("not a member", "no member", FillStyle.EMPTY),
    /// Nobody could read the list from a quorum.
    UNSEEN("unknown", "unknown", FillStyle.DOTTED);

    private final String description;
    private final String label;
    private final FillStyle fillStyle;

    MemberState(String description, String label, FillStyle fillStyle) {
        this.description = description;
        this.label = label;
        this.fillStyle = fillStyle;
    }

    String description() {
        return description;
    }

    String label() {
        return label;
    }

    FillStyle fillStyle() {
        return fillStyle;
    }
}
