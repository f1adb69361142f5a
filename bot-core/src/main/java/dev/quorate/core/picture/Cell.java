package dev.quorate.core.picture;

/// The state of a member at one moment. Each has its own description, label and paint.
enum Cell {
    /// A voter that is known to be healthy.
    HEALTHY("healthy voter", "up", Paint.GOOD),
    DOWN("down voter", "down", Paint.BAD),
    LEARNER("healthy learner, no vote", "learner", Paint.STRIPED),
    LEARNER_DOWN("down learner, no vote", "learner, down", Paint.CHECKERED),
    /// The host is not in the list of members.
    ABSENT("not a member", "no member", Paint.EMPTY),
    /// Nobody could read the list from a quorum.
    UNSEEN("not to be seen", "unknown", Paint.DOTTED);

    private final String words;
    private final String label;
    private final Paint paint;

    Cell(String words, String label, Paint paint) {
        this.words = words;
        this.label = label;
        this.paint = paint;
    }

    String words() {
        return words;
    }

    String label() {
        return label;
    }

    Paint paint() {
        return paint;
    }
}
