package dev.quorate.http.page;

import dev.quorate.core.picture.FillStyle;
import dev.quorate.core.picture.QuorumPicture;
import dev.quorate.core.run.RunEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Bars over time, for the template `lanes`. Positions are percentages, so the bars stretch and their words do not.
///
/// - `description`: the same for a screen reader
record TimelineView(List<Track> tracks, List<Tick> ticks, String description) {

    /// The letters that fit into a whole bar: on a phone, and from the width at which the style sheet shows `wide`.
    private static final int NARROW_BAR_CHARS = 42;

    private static final int WIDE_BAR_CHARS = 115;

    private static final int MAX_CAPTIONS = 6;

    /// `bars` are in the order of drawing.
    record Track(String name, List<Bar> bars) {

        /// The last bars that are too narrow for a label on a phone, from left to right. Captions name them.
        List<Bar> captions() {
            var unlabeled = bars.stream()
                    .filter(bar -> bar.narrow().isEmpty() && bar.to() > bar.from())
                    .sorted(Comparator.comparingDouble(Bar::from))
                    .toList();
            return unlabeled.subList(Math.max(0, unlabeled.size() - MAX_CAPTIONS), unlabeled.size());
        }

        /// The third of the track under which the captions stand, as a class of the style sheet.
        String captionSide() {
            var middle = captions().stream().mapToDouble(Bar::from).average().orElse(0);
            return middle < 0.3 ? "left" : middle < 0.7 ? "center" : "right";
        }
    }

    /// `narrow`, `wide`: the longest of its labels that fits there; empty if none does.
    record Bar(double from, double to, String x, String width, String tone, String title, String narrow, String wide) {

        /// `from` and `to` are shares of the whole, from 0 to 1.
        static Bar of(double from, double to, String tone, List<String> labels) {
            return new Bar(
                    from,
                    to,
                    toPercent(from),
                    toPercent(to - from),
                    tone,
                    labels.getFirst(),
                    firstFittingLabel(labels, (to - from) * NARROW_BAR_CHARS),
                    firstFittingLabel(labels, (to - from) * WIDE_BAR_CHARS));
        }

        private static String firstFittingLabel(List<String> labels, double letters) {
            return labels.stream()
                    .filter(label -> label.length() + 0.5 <= letters)
                    .findFirst()
                    .orElse("");
        }
    }

    /// `anchor` is SVG's `text-anchor`.
    record Tick(String x, String label, String anchor) {
        static Tick of(double at, String label) {
            return new Tick(toPercent(at), label, at <= 0 ? "start" : at >= 1 ? "end" : "middle");
        }
    }

    /// The lanes of the picture that a chat gets at the end of a run.
    static TimelineView of(List<RunEntry> run) {
        var layout = QuorumPicture.computeLayout(run);
        var tracks = new ArrayList<Track>();
        for (var lane : layout.lanes()) {
            var bars = lane.stretches().stream()
                    .map(one -> Bar.of(
                            layout.fractionAt(one.from()),
                            layout.fractionAt(one.to()),
                            toneOf(one.paint()),
                            listWordLabels(one.labels())));
            tracks.add(new Track(lane.name(), bars.toList()));
        }
        var ticks = layout.ticks().stream().map(tick -> Tick.of(layout.fractionAt(tick.x()), tick.label()));
        return new TimelineView(tracks, ticks.toList(), layout.altText());
    }

    /// The picture falls back on bare numbers, such as `1-1` for a phase. The page has captions instead.
    private static List<String> listWordLabels(List<String> labels) {
        return labels.stream()
                .filter(label ->
                        label.equals(labels.getFirst()) || label.chars().anyMatch(Character::isLetter))
                .toList();
    }

    private static String toneOf(FillStyle fillStyle) {
        return switch (fillStyle) {
            case GOOD -> Badge.GOOD;
            case WARNING, CHECKERED -> Badge.WARN;
            case BAD -> Badge.BAD;
            case PHASE, STRIPED -> Badge.BUSY;
            case DOTTED, EMPTY -> Badge.IDLE;
        };
    }

    private static String toPercent(double share) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * Math.clamp(share, 0, 1));
    }
}
