package dev.quorate.core.picture;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.picture.Lane.Stretch;
import dev.quorate.core.run.Entry;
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

    private final Glyphs text = Glyphs.text();
    private final Timeline story;
    private final TimeAxis axis;
    private final int[] xs;

    private QuorumPicture(Timeline story) {
        this.story = story;
        var moments = story.moments();
        axis = TimeAxis.of(moments.getFirst().at(), story.progress().updated(), MARGIN + EDGE, WIDTH - MARGIN - EDGE);
        xs = Lane.spread(moments, at -> !state(story, at).equals(state(story, at - 1)), axis);
    }

    /// `entries` are those of one run, from its proposal on.
    public static Image of(List<Entry> entries) {
        var story = Timeline.of(entries);
        return new Image(
                Png.of(drawn(story)),
                AltText.of(story),
                "quorum-" + story.progress().run() + ".png");
    }

    public static Sketch sketch(List<Entry> entries) {
        var picture = new QuorumPicture(Timeline.of(entries));
        return new Sketch(
                picture.lanes(), picture.axis.ticks(), MARGIN, WIDTH - MARGIN + GAP, AltText.of(picture.story));
    }

    static Canvas drawn(Timeline story) {
        return new QuorumPicture(story).draw();
    }

    private static List<Cell> state(Timeline story, int moment) {
        return story.rows().stream().map(story.moments().get(moment)::cell).toList();
    }

    private List<Lane> lanes() {
        var lanes = new ArrayList<>(List.of(phases()));
        story.rows().forEach(place -> lanes.add(member(place)));
        lanes.add(
                lane("Failures that the cluster can take", (from, to, moment) -> tolerance(from, to, moment.quorum())));
        return lanes;
    }

    private Canvas draw() {
        var lanes = lanes();
        var legend = story.columns().stream()
                .flatMap(column -> column.cells().stream())
                .distinct()
                .sorted()
                .toList();
        var bottom = MARGIN + HEAD + lanes.size() * LANE;
        var canvas = new Canvas(WIDTH, bottom + AXIS + Math.ceilDiv(legend.size(), ACROSS) * LEGEND + MARGIN);
        head(canvas);
        for (var at = 0; at < lanes.size(); at++) {
            draw(canvas, lanes.get(at), MARGIN + HEAD + at * LANE);
        }
        axis(canvas, bottom);
        for (var at = 0; at < legend.size(); at++) {
            var left = MARGIN + at % ACROSS * ((WIDTH - 2 * MARGIN) / ACROSS);
            var top = bottom + AXIS + 10 + at / ACROSS * LEGEND;
            canvas.box(left, top, 48, text.height(), legend.get(at).paint());
            canvas.text(left + 58, top, legend.get(at).label(), text, INK);
        }
        return canvas;
    }

    private void head(Canvas canvas) {
        var title = Glyphs.title();
        var progress = story.progress();
        var room = WIDTH - 2 * MARGIN;
        canvas.text(
                MARGIN,
                MARGIN,
                title.within(CardHeadline.capitalize(story.plan().title()), room),
                title,
                INK);
        var about = CardHeadline.capitalize(progress.word()) + " after "
                + Amounts.roughly(Duration.between(axis.from(), progress.updated())) + ", begun "
                + Utc.clock(axis.from());
        canvas.text(MARGIN, MARGIN + title.height() + 6, text.within(about, room), text, FAINT);
    }

    private void draw(Canvas canvas, Lane lane, int top) {
        canvas.text(MARGIN, top, text.within(lane.name(), WIDTH - 2 * MARGIN), text, INK);
        for (var stretch : lane.stretches()) {
            var wide = Math.max(1, stretch.to() - stretch.from() - GAP);
            canvas.box(stretch.from(), top + NAME, wide, BAR, stretch.paint());
            stretch.labels().stream()
                    .filter(label -> text.width(label) + 6 <= wide)
                    .findFirst()
                    .ifPresent(label -> canvas.text(
                            stretch.from() + (wide - text.width(label)) / 2,
                            top + NAME + (BAR - text.height()) / 2,
                            label,
                            text,
                            stretch.paint().ink()));
        }
    }

    private void axis(Canvas canvas, int top) {
        canvas.fill(axis.left(), top, axis.right() - axis.left(), 2, RULE);
        for (var tick : axis.ticks()) {
            canvas.fill(tick.x() - 1, top, 2, 10, FAINT);
            canvas.text(tick.x() - text.width(tick.label()) / 2, top + 12, tick.label(), text, FAINT);
        }
    }

    /// A step lasts from the verification of the one before to its own.
    private Lane phases() {
        var phases = PlanPhase.of(story.plan());
        var stretches = new ArrayList<Stretch>();
        for (var at = 1; at < xs.length; at++) {
            var step = story.moments().get(at).step();
            var labels = phases.stream()
                    .filter(phase -> phase.containsStep(step))
                    .findFirst()
                    .map(phase -> List.of(phase.title(), phase.name(), phase.first() + "-" + phase.last()))
                    .orElse(List.of("Undo"));
            stretches.add(new Stretch(xs[at - 1], xs[at], step < 0 ? Paint.WARNING : Paint.PHASE, labels));
        }
        return Lane.of("Phases", stretches);
    }

    private Lane member(String place) {
        var host = place.replaceFirst(":\\d+$", "");
        var isAlone = story.rows().stream()
                        .filter(other -> other.startsWith(host + ":"))
                        .count()
                == 1;
        return lane(isAlone ? host : place, (from, to, moment) -> {
            var cell = moment.cell(place);
            return new Stretch(from, to, cell.paint(), List.of(cell.label()));
        });
    }

    private static Stretch tolerance(int from, int to, Quorum quorum) {
        if (!quorum.holds()) {
            return new Stretch(from, to, Paint.BAD, List.of("no quorum", "lost"));
        }
        var spare = quorum.failureTolerance();
        return new Stretch(from, to, spare == 0 ? Paint.WARNING : Paint.GOOD, List.of("can lose " + spare, "" + spare));
    }

    private interface Painter {
        Stretch of(int from, int to, Moment moment);
    }

    /// An observed state holds until the next observation.
    private Lane lane(String name, Painter painter) {
        return Lane.of(
                name,
                IntStream.range(0, xs.length)
                        .mapToObj(at -> painter.of(
                                at == 0 ? MARGIN : xs[at],
                                at == xs.length - 1 ? WIDTH - MARGIN + GAP : xs[at + 1],
                                story.moments().get(at)))
                        .toList());
    }
}
