package dev.quorate.core.run;

/// A step, counted from 1, and whether it is being executed or undone.
public record Mark(int step, Way way) {
    public enum Way {
        FORWARD,
        BACK
    }

    public static Mark forward(int step) {
        return new Mark(step, Way.FORWARD);
    }

    public static Mark back(int step) {
        return new Mark(step, Way.BACK);
    }

    public boolean isUndo() {
        return way == Way.BACK;
    }

    @Override
    public String toString() {
        return isUndo() ? "undo of step " + step : "step " + step;
    }
}
