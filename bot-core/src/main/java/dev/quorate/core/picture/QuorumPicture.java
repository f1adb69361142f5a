package dev.quorate.core.picture;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.picture.TimelineLane.Segment;
import dev.quorate.core.run.RunEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Draws a run over time: a lane for its phases, one for each member, and one for the failures that the cluster could
/// take. Each lane begins with the state before the run and ends with the state after it. Words and patterns say what
/// the colors say, and the letters are large enough for the picture to be shown 360 pixels wide.
///
/// The same entries give the same pixels on every machine, with or without fonts or a display.
public final class QuorumPicture {
    static final int WIDTH = 840;
    static final int MARGIN = 28;
    static final int HEAD = 116;
    static final int LANE = 92;
    static final int NAME = 36;

    private static final int BAR = 46;
    private static final int GAP = 3;
    private static final int EDGE = 64;
    private static final int AXIS = 56;
    private static final int LEGEND = 44;
    private static final int ACROSS = 3;
    private static final int INK = 0x1b1f24;
    private static final int FAINT = 0x565e66;
    private static final int RULE = 0xc4cad0;

    private final BitmapFont text = BitmapFont.textFont();
    private final RunTimeline timeline;
    private final TimeAxis axis;
    private final int[] xs;

    private QuorumPicture(RunTimeline timeline) {
        this.timeline = timeline;
        var moments = timeline.moments();
        axis = TimeAxis.of(
                moments.getFirst().at(), timeline.progress().updated(), MARGIN + EDGE, WIDTH - MARGIN - EDGE);
        xs = TimelineLane.spreadPositions(
                moments, at -> !memberStatesAt(timeline, at).equals(memberStatesAt(timeline, at - 1)), axis);
    }

    /// `entries` are those of one run, from its proposal on.
    public static PngImage of(List<RunEntry> entries) {
        var timeline = RunTimeline.of(entries);
        return new PngImage(
                PngEncoder.encode(drawTimeline(timeline)),
                AltText.of(timeline),
                "quorum-" + timeline.progress().run() + ".png");
    }

    public static TimelineLayout computeLayout(List<RunEntry> entries) {
        var picture = new QuorumPicture(RunTimeline.of(entries));
        return new TimelineLayout(
                picture.lanes(), picture.axis.ticks(), MARGIN, WIDTH - MARGIN + GAP, AltText.of(picture.timeline));
    }

    static Canvas drawTimeline(RunTimeline timeline) {
        return new QuorumPicture(timeline).draw();
    }

    private static List<MemberState> memberStatesAt(RunTimeline timeline, int moment) {
        return timeline.rows().stream()
                .map(timeline.moments().get(moment)::stateAt)
                .toList();
    }

    private List<TimelineLane> lanes() {
        var lanes = new ArrayList<>(List.of(phaseLane()));
        timeline.rows().forEach(place -> lanes.add(memberLane(place)));
        lanes.add(buildLane(
                "Failures that the cluster can take", (from, to, point) -> toleranceSegment(from, to, point.quorum())));
        return lanes;
    }

    private Canvas draw() {
        var lanes = lanes();
        var legend = timeline.columns().stream()
                .flatMap(column -> column.cells().stream())
                .distinct()
                .sorted()
                .toList();
        var bottom = MARGIN + HEAD + lanes.size() * LANE;
        var canvas = new Canvas(WIDTH, bottom + AXIS + Math.ceilDiv(legend.size(), ACROSS) * LEGEND + MARGIN);
        drawHeading(canvas);
        for (var at = 0; at < lanes.size(); at++) {
            draw(canvas, lanes.get(at), MARGIN + HEAD + at * LANE);
        }
        drawAxis(canvas, bottom);
        for (var at = 0; at < legend.size(); at++) {
            var left = MARGIN + at % ACROSS * ((WIDTH - 2 * MARGIN) / ACROSS);
            var top = bottom + AXIS + 10 + at / ACROSS * LEGEND;
            canvas.drawRoundedBox(left, top, 48, text.height(), legend.get(at).fillStyle());
            canvas.drawText(left + 58, top, legend.get(at).label(), text, INK);
        }
        return canvas;
    }

    private void drawHeading(Canvas canvas) {
        var title = BitmapFont.titleFont();
        var progress = timeline.progress();
        var room = WIDTH - 2 * MARGIN;
        canvas.drawText(
                MARGIN,
                MARGIN,
                title.truncate(CardHeadline.capitalize(timeline.plan().title()), room),
                title,
                INK);
        var about = CardHeadline.capitalize(progress.stateLabel()) + " after "
                + Amounts.roughly(Duration.between(axis.from(), progress.updated())) + ", begun "
                + Utc.clock(axis.from());
        canvas.drawText(MARGIN, MARGIN + title.height() + 6, text.truncate(about, room), text, FAINT);
    }

    private void draw(Canvas canvas, TimelineLane lane, int top) {
        canvas.drawText(MARGIN, top, text.truncate(lane.name(), WIDTH - 2 * MARGIN), text, INK);
        for (var segment : lane.stretches()) {
            var wide = Math.max(1, segment.to() - segment.from() - GAP);
            canvas.drawRoundedBox(segment.from(), top + NAME, wide, BAR, segment.paint());
            segment.labels().stream()
                    .filter(label -> text.width(label) + 6 <= wide)
                    .findFirst()
                    .ifPresent(label -> {
                        var x = segment.from() + (wide - text.width(label)) / 2;
                        var y = top + NAME + (BAR - text.height()) / 2;
                        canvas.drawText(x, y, label, text, segment.paint().textColor());
                    });
        }
    }

    private void drawAxis(Canvas canvas, int top) {
        canvas.fillRectangle(axis.left(), top, axis.right() - axis.left(), 2, RULE);
        for (var tick : axis.ticks()) {
            canvas.fillRectangle(tick.x() - 1, top, 2, 10, FAINT);
            canvas.drawText(tick.x() - text.width(tick.label()) / 2, top + 12, tick.label(), text, FAINT);
        }
    }

    /// A step lasts from the verification of the one before to its own.
    private TimelineLane phaseLane() {
        var phases = PlanPhase.of(timeline.plan());
        var stretches = new ArrayList<Segment>();
        for (var at = 1; at < xs.length; at++) {
            var step = timeline.moments().get(at).step();
            var labels = phases.stream()
                    .filter(phase -> phase.containsStep(step))
                    .findFirst()
                    .map(phase -> List.of(phase.title(), phase.name(), phase.first() + "-" + phase.last()))
                    .orElse(List.of("Undo"));
            stretches.add(new Segment(xs[at - 1], xs[at], step < 0 ? FillStyle.WARNING : FillStyle.PHASE, labels));
        }
        return TimelineLane.of("Phases", stretches);
    }

    private TimelineLane memberLane(String place) {
        var host = place.replaceFirst(":\\d+$", "");
        var isAlone = timeline.rows().stream()
                        .filter(other -> other.startsWith(host + ":"))
                        .count()
                == 1;
        return buildLane(isAlone ? host : place, (from, to, point) -> {
            var memberState = point.stateAt(place);
            return new Segment(from, to, memberState.fillStyle(), List.of(memberState.label()));
        });
    }

    private static Segment toleranceSegment(int from, int to, Quorum quorum) {
        if (!quorum.holds()) {
            return new Segment(from, to, FillStyle.BAD, List.of("no quorum", "lost"));
        }
        var spare = quorum.failureTolerance();
        return new Segment(
                from, to, spare == 0 ? FillStyle.WARNING : FillStyle.GOOD, List.of("can lose " + spare, "" + spare));
    }

    private interface SegmentFactory {
        Segment create(int from, int to, TimelinePoint point);
    }

    /// An observed state holds until the next observation.
    private TimelineLane buildLane(String name, SegmentFactory segmentFactory) {
        return TimelineLane.of(
                name,
                IntStream.range(0, xs.length)
                        .mapToObj(at -> segmentFactory.create(
                                at == 0 ? MARGIN : xs[at],
                                at == xs.length - 1 ? WIDTH - MARGIN + GAP : xs[at + 1],
                                timeline.moments().get(at)))
                        .toList());
    }
}
