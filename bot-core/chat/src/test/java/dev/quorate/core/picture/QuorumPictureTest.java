package dev.quorate.core.picture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/// Checks the pixels of the picture for replacing one dead member of three. The JDK's decoder validates the file.
final class QuorumPictureTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Instant AT = Instant.parse("2026-11-22T02:11:40Z");

    @Test
    void the_file_is_a_png_with_the_dots_that_were_drawn() throws IOException {
        var picture = QuorumPicture.of(replaced());
        Files.createDirectories(Path.of("target"));
        Files.write(Path.of("target/quorum.png"), picture.png());
        var read = ImageIO.read(new ByteArrayInputStream(picture.png()));
        var drawn = QuorumPicture.drawTimeline(RunTimeline.of(replaced()));
        assertThat(read.getWidth()).isEqualTo(drawn.width());
        assertThat(read.getHeight()).isEqualTo(drawn.height());
        assertThat(IntStream.range(0, drawn.height()))
                .allMatch(y -> IntStream.range(0, drawn.width())
                        .allMatch(x -> (read.getRGB(x, y) & 0xffffff) == drawn.pixelAt(x, y)));
        assertThat(picture.fileName()).isEqualTo("quorum-" + RUN + ".png");
    }

    @Test
    void the_same_entries_give_the_same_bytes_and_nobody_can_change_them() {
        var picture = QuorumPicture.of(replaced());
        picture.png()[0] = 0;
        assertThat(picture.png()).isEqualTo(QuorumPicture.of(replaced()).png());
    }

    @Test
    void a_replaced_member_keeps_its_lane_and_each_state_stands_at_its_time() {
        var canvas = QuorumPicture.drawTimeline(RunTimeline.of(replaced()));
        var y = QuorumPicture.MARGIN
                + QuorumPicture.HEADING_HEIGHT
                + 2 * QuorumPicture.LANE_HEIGHT
                + QuorumPicture.NAME_HEIGHT
                + 1;
        var axis = TimeAxis.of(AT.plusSeconds(7), AT.plusSeconds(70), 92, QuorumPicture.WIDTH - 92);
        Map.of(
                        20,
                        MemberState.DOWN,
                        31,
                        MemberState.ABSENT,
                        38,
                        MemberState.LEARNER_DOWN,
                        49,
                        MemberState.LEARNER,
                        66,
                        MemberState.HEALTHY)
                .forEach((second, memberState) -> {
                    var x = axis.toX(AT.plusSeconds(second));
                    assertThat(canvas.pixelAt(x, y))
                            .as("%s", memberState)
                            .isEqualTo(memberState.fillStyle().colorAt(x, y));
                });
    }

    @Test
    void the_axis_has_a_few_round_times_however_long_the_run_was() {
        assertThat(ticks(Duration.ofSeconds(-5))).containsExactly("0", "1 s");
        assertThat(ticks(Duration.ofSeconds(63))).containsExactly("0", "20 s", "40 s", "60 s");
        assertThat(ticks(Duration.ofMinutes(17))).containsExactly("0", "5 min", "10 min", "15 min");
        assertThat(ticks(Duration.ofDays(7))).containsExactly("0", "48 h", "96 h", "144 h");
    }

    private static List<String> ticks(Duration length) {
        return TimeAxis.of(AT, AT.plus(length), 0, 600).ticks().stream()
                .map(TimelineLayout.Tick::label)
                .toList();
    }

    @Test
    void without_color_up_and_down_and_each_tolerance_differ_in_brightness() {
        assertThat(gray(FillStyle.GOOD) - gray(FillStyle.WARNING)).isGreaterThan(30);
        assertThat(gray(FillStyle.WARNING) - gray(FillStyle.BAD)).isGreaterThan(30);
    }

    private static int gray(FillStyle fillStyle) {
        var color = fillStyle.colorAt(0, 0);
        return (30 * (color >> 16) + 59 * ((color >> 8) & 0xff) + 11 * (color & 0xff)) / 100;
    }

    @Test
    void a_look_that_saw_no_list_is_not_drawn_as_an_empty_one() {
        var entries = new ArrayList<>(replaced().subList(0, 2));
        entries.add(new RunEntry(RUN, 3, AT, verified(1, facts(Map.of("cluster", "no quorum")), new Quorum(0, 0))));
        var column = RunTimeline.of(entries).columns().getLast();
        assertThat(column.cells()).containsOnly(MemberState.UNSEEN);
    }

    @Test
    void the_picture_has_an_alt_text() {
        assertThat(QuorumPicture.of(replaced()).altText())
                .startsWith("Quorum of prod-eu through run " + RUN + ", plan ")
                .contains("Before step 1: 2 of 3 members up, can lose 0; 10.0.1.2:2380 down voter.")
                .contains("After step 5 to 6: 2 of 2 members up, can lose 0;"
                        + " 10.0.1.2:2380 healthy learner, no vote.")
                .endsWith("After step 7 to 8: 3 of 3 members up, can lose 1.");
    }

    @Test
    void a_member_that_shares_its_host_is_named_as_everywhere_else() {
        var seat =
                new Arithmetic.Seat(MemberId.NOBODY, new Url("http", "10.0.1.2", 2380), "10.0.1.2:22379", true, false);
        var entries = new ArrayList<RunEntry>();
        add(entries, new RunEvent.Proposed(request(seat), new Place("slack:C1", ""), List.of()));

        assertThat(RunTimeline.of(entries).label("10.0.1.2:2380")).isEqualTo("10.0.1.2:22379");
    }

    @Test
    void a_long_run_is_drawn_as_wide_and_described_within_what_slack_keeps() {
        var entries = new ArrayList<>(replaced().subList(0, 2));
        for (var step = 1; step <= 30; step++) {
            var health = step % 2 == 0 ? "healthy" : "down";
            entries.add(new RunEntry(
                    RUN, 2 + step, AT.plusSeconds(step), verified(Math.min(step, 8), seen("voter", health), quorum())));
        }
        var picture = QuorumPicture.of(entries);
        assertThat(picture.altText()).hasSizeLessThanOrEqualTo(1_000).endsWith("More in the picture.");
        assertThat(QuorumPicture.drawTimeline(RunTimeline.of(entries)).width())
                .isEqualTo(
                        QuorumPicture.drawTimeline(RunTimeline.of(replaced())).width());
    }

    @Test
    void every_printable_character_has_a_shape_of_its_own_with_soft_edges() {
        for (var bitmapFont : List.of(BitmapFont.textFont(), BitmapFont.titleFont())) {
            var shapes = IntStream.rangeClosed('!', '~')
                    .mapToObj(bitmapFont::glyphOf)
                    .map(glyph -> IntStream.range(0, glyph.width * bitmapFont.height())
                            .mapToObj(at -> glyph.coverageAt(at % glyph.width, at / glyph.width))
                            .toList())
                    .toList();
            assertThat(shapes)
                    .doesNotHaveDuplicates()
                    .allMatch(shape -> shape.stream().anyMatch(cover -> cover > 0 && cover < 255));
            assertThat(bitmapFont.glyphOf(0x202e)).isSameAs(bitmapFont.glyphOf('?'));
        }
    }

    private static List<RunEntry> replaced() {
        var entries = new ArrayList<RunEntry>();
        var down = seen("voter", "down");
        add(entries, new RunEvent.Proposed(request(), new Place("slack:C1", "top:1.0:U1"), List.of()));
        add(entries, new RunEvent.Permitted(List.of("bob")));
        add(entries, verified(1, down, new Quorum(3, 2)));
        add(entries, verified(2, down, new Quorum(3, 2)));
        add(entries, verified(3, seen("", ""), new Quorum(2, 2)));
        add(entries, verified(4, seen("learner", "down"), new Quorum(2, 2)));
        add(entries, verified(5, seen("learner", "healthy"), new Quorum(2, 2)));
        add(entries, verified(6, seen("learner", "healthy"), new Quorum(2, 2)));
        add(entries, verified(7, seen("new voter", "healthy"), quorum()));
        add(entries, verified(8, seen("new voter", "healthy"), quorum()));
        add(entries, new RunEvent.Closed(RunState.DONE, "The end."));
        return entries;
    }

    private static void add(List<RunEntry> entries, RunEvent event) {
        entries.add(new RunEntry(RUN, entries.size() + 1L, AT.plusSeconds(7L * entries.size()), event));
    }

    private static Quorum quorum() {
        return new Quorum(3, 3);
    }

    private static RunEvent verified(int step, Fingerprint seen, Quorum quorum) {
        return new RunEvent.Verified(
                Mark.forward(step),
                "seen",
                new Evidence(AT, "10.0.1.1", Duration.ofMillis(3)),
                seen,
                quorum,
                false,
                Optional.empty());
    }

    /// Returns two healthy voters and a third member as given. A voter has the old id, any other role the new id.
    private static Fingerprint seen(String role, String health) {
        var facts = new TreeMap<String, String>();
        for (var host : List.of(1, 3)) {
            facts.put("member/a1b2c3d4e5f6000" + host, "[http://10.0.1." + host + ":2380] voter");
            facts.put("health/a1b2c3d4e5f6000" + host, "healthy");
        }
        var id = role.equals("voter") ? "a1b2c3d4e5f60002" : "f00dfeed12345678";
        if (!role.isEmpty()) {
            facts.put("member/" + id, "[http://10.0.1.2:2380] " + role.replace("new ", ""));
            facts.put("health/" + id, health);
        }
        return facts(facts);
    }

    private static Fingerprint facts(Map<String, String> facts) {
        return new Fingerprint(new TreeMap<>(facts));
    }

    private static Request request(Arithmetic.Seat... seats) {
        var ask = new Ask("replace-member", new ClusterName("prod-eu"), Map.of(), Optional.empty(), "alice");
        var look = new Step(
                "Look",
                Risk.CHANGING,
                "prod-eu",
                new Check.Anything(),
                new Action.Look(),
                new Check.Anything(),
                new Undo.NotNeeded(),
                5);
        var plan = new Plan(
                "replace member 10.0.1.2 in prod-eu",
                ask,
                new ClusterId(0xcafeL),
                "3.4.23",
                AT,
                seen("voter", "down"),
                new Arithmetic(List.of(seats)),
                List.of(),
                Remarks.NONE,
                Collections.nCopies(8, look));
        var rule = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
        return Request.of(plan, rule, AT, Origin.UNKNOWN);
    }
}
