package dev.quorate.core.picture;

import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.picture.TimelineLane.Segment;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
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
    static final int HEADING_HEIGHT = 116;
    static final int LANE_HEIGHT = 92;
    static final int NAME_HEIGHT = 36;

    private static final int BAR_HEIGHT = 46;
    private static final int SEGMENT_GAP = 3;
    private static final int AXIS_INSET = 64;
    private static final int AXIS_HEIGHT = 56;
    private static final int LEGEND_HEIGHT = 44;
    private static final int LEGEND_COLUMNS = 3;
    private static final int TEXT_COLOR = 0x1b1f24;
    private static final int FAINT_COLOR = 0x565e66;
    private static final int AXIS_COLOR = 0xc4cad0;

    private final BitmapFont font = BitmapFont.textFont();
    private final RunTimeline timeline;
    private final TimeAxis axis;
    private final int[] xPositions;

    private QuorumPicture(RunTimeline timeline) {
        this.timeline = timeline;
        var moments = timeline.moments();
        axis = TimeAxis.of(
                moments.getFirst().at(),
                timeline.progress().updated(),
                MARGIN + AXIS_INSET,
                WIDTH - MARGIN - AXIS_INSET);
        xPositions = TimelineLane.spreadXPositions(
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
                picture.lanes(),
                picture.axis.ticks(),
                MARGIN,
                WIDTH - MARGIN + SEGMENT_GAP,
                AltText.of(picture.timeline));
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
                "Failures that the cluster can survive",
                (from, to, point) -> toleranceSegment(from, to, point.quorum())));
        return lanes;
    }

    private Canvas draw() {
        var lanes = lanes();
        var legend = timeline.columns().stream()
                .flatMap(column -> column.cells().stream())
                .distinct()
                .sorted()
                .toList();
        var bottom = MARGIN + HEADING_HEIGHT + lanes.size() * LANE_HEIGHT;
        var canvas = new Canvas(
                WIDTH, bottom + AXIS_HEIGHT + Math.ceilDiv(legend.size(), LEGEND_COLUMNS) * LEGEND_HEIGHT + MARGIN);
        drawHeading(canvas);
        for (var at = 0; at < lanes.size(); at++) {
            drawLane(canvas, lanes.get(at), MARGIN + HEADING_HEIGHT + at * LANE_HEIGHT);
        }
        drawAxis(canvas, bottom);
        for (var at = 0; at < legend.size(); at++) {
            var left = MARGIN + at % LEGEND_COLUMNS * ((WIDTH - 2 * MARGIN) / LEGEND_COLUMNS);
            var top = bottom + AXIS_HEIGHT + 10 + at / LEGEND_COLUMNS * LEGEND_HEIGHT;
            canvas.drawRoundedBox(left, top, 48, font.height(), legend.get(at).fillStyle());
            canvas.drawText(left + 58, top, legend.get(at).label(), font, TEXT_COLOR);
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
                TEXT_COLOR);
        var about = CardHeadline.capitalize(progress.stateLabel()) + " after "
                + Amounts.roughly(Duration.between(axis.from(), progress.updated())) + ", begun "
                + Utc.clock(axis.from());
        canvas.drawText(MARGIN, MARGIN + title.height() + 6, font.truncate(about, room), font, FAINT_COLOR);
    }

    private void drawLane(Canvas canvas, TimelineLane lane, int top) {
        canvas.drawText(MARGIN, top, font.truncate(lane.name(), WIDTH - 2 * MARGIN), font, TEXT_COLOR);
        for (var segment : lane.stretches()) {
            var wide = Math.max(1, segment.to() - segment.from() - SEGMENT_GAP);
            canvas.drawRoundedBox(segment.from(), top + NAME_HEIGHT, wide, BAR_HEIGHT, segment.paint());
            segment.labels().stream()
                    .filter(label -> font.width(label) + 6 <= wide)
                    .findFirst()
                    .ifPresent(label -> {
                        var x = segment.from() + (wide - font.width(label)) / 2;
                        var y = top + NAME_HEIGHT + (BAR_HEIGHT - font.height()) / 2;
                        canvas.drawText(x, y, label, font, segment.paint().textColor());
                    });
        }
    }

    private void drawAxis(Canvas canvas, int top) {
        canvas.fillRectangle(axis.left(), top, axis.right() - axis.left(), 2, AXIS_COLOR);
        for (var tick : axis.ticks()) {
            canvas.fillRectangle(tick.x() - 1, top, 2, 10, FAINT_COLOR);
            canvas.drawText(tick.x() - font.width(tick.label()) / 2, top + 12, tick.label(), font, FAINT_COLOR);
        }
    }

    /// A step lasts from the verification of the one before to its own.
    private TimelineLane phaseLane() {
        var phases = PlanPhase.of(timeline.plan());
        var stretches = new ArrayList<Segment>();
        for (var at = 1; at < xPositions.length; at++) {
            var step = timeline.moments().get(at).step();
            var labels = phases.stream()
                    .filter(phase -> phase.containsStep(step))
                    .findFirst()
                    .map(phase -> List.of(
                            phase.title(),
                            phase.name(),
                            phase.first() + (phase.last() > phase.first() ? "-" + phase.last() : "")))
                    .orElse(List.of("Undo"));
            stretches.add(new Segment(
                    xPositions[at - 1], xPositions[at], step < 0 ? FillStyle.WARNING : FillStyle.PHASE, labels));
        }
        return TimelineLane.of("Phases", stretches);
    }

    private TimelineLane memberLane(String place) {
        var host = place.replaceFirst(":\\d+$", "");
        var isAlone = timeline.rows().stream()
                        .filter(other -> other.startsWith(host + ":"))
                        .count()
                == 1;
        return buildLane(timeline.label(isAlone ? host : place), (from, to, point) -> {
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
                IntStream.range(0, xPositions.length)
                        .mapToObj(at -> segmentFactory.create(
                                at == 0 ? MARGIN : xPositions[at],
                                at == xPositions.length - 1 ? WIDTH - MARGIN + SEGMENT_GAP : xPositions[at + 1],
                                timeline.moments().get(at)))
                        .toList());
    }
}
