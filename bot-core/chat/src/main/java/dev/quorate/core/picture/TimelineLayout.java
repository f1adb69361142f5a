package dev.quorate.core.picture;

import java.util.List;

/// What the picture of a run shows, for those who draw it themselves. `left` and `right` are the ends of every lane.
public record TimelineLayout(List<TimelineLane> lanes, List<Tick> ticks, int left, int right, String altText) {

    public record Tick(int x, String label) {}

    public TimelineLayout {
        lanes = List.copyOf(lanes);
        ticks = List.copyOf(ticks);
    }

    /// How far along a lane this is, from 0 to 1.
    public double fractionAt(int x) {
        return (double) (x - left) / (right - left);
    }
}
