package dev.quorate.runbooks.shapes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.rehearsal.ClusterShape.Omission;
import dev.quorate.core.rehearsal.ClusterShape.Runner;
import dev.quorate.core.rehearsal.ClusterShape.Tls;
import dev.quorate.core.rehearsal.Sabotage;
import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.Runbooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Crosses every runbook with the shapes of a cluster, and judges each end by the simulation's state. All ends are
/// listed in `target/shapes-*.txt`. `-Dshapes.rows=REGEX` plays only the rows that begin so, and
/// `-Dshapes.transcript=true` prints their chat. `-Dshapes.sample=N` plays more of the sabotages, and a large sample
/// all.
@Tag("slow")
@Tag("simulations")
final class ShapesTest {
    private static final Version CURRENT = new Version(3, 6, 17);

    private static final Version WITHOUT_LEARNERS = new Version(3, 3, 27);

    @TempDir
    static Path folder;

    private static List<Outcome> undisturbed = List.of();

    private record Case(Row row, Sabotage sabotage) {
        boolean isLone() {
            return row.shape().members() == 1;
        }
    }

    @BeforeAll
    static void playAllRows() throws IOException {
        var wanted = Pattern.compile(System.getProperty("shapes.rows", ""));
        undisturbed = listRows().parallelStream()
                .filter(row -> wanted.matcher(row.toString()).lookingAt())
                .map(row -> play(row, Sabotage.NONE))
                .toList();
        writeList("undisturbed", undisturbed);
    }

    /// A refusal hides the other values of its row, so the rows that matter most are given with little else in them.
    private static List<Row> listRows() {
        var rows = new PairwiseRows();
        var plain = Circumstance.NOTHING_ELSE;
        for (var occasion : Occasion.values()) {
            rows.add(occasion, 3, Runner.UNIT, plain, Omission.ALL_SET, new Version(3, 5, 26));
        }
        for (var runner : Runner.values()) {
            for (var occasion : List.of(
                    Occasion.REPLACE,
                    Occasion.RECOVER,
                    Occasion.RECOVER_STOPPED,
                    Occasion.RESTORE,
                    Occasion.RESTART_ALL)) {
                rows.add(occasion, 1, runner, plain, Omission.ALL_SET, CURRENT, Row.Past.SEEN);
                rows.add(occasion, 3, runner, Omission.ALL_SET, CURRENT);
            }
        }
        rows.add(Occasion.RESTORE_LOST, 1, Runner.UNIT, plain, Omission.NO_PEER_URL, Tls.CLIENT_TLS);
        rows.add(Occasion.RESTORE_LOST, 3, Runner.UNIT, plain, Omission.NO_PEER_URL, Tls.CLIENT_TLS);
        rows.add(Occasion.RECOVER, 3, Runner.UNIT, plain, Omission.NO_VERSION, WITHOUT_LEARNERS);
        rows.add(Occasion.ADD, 3, Runner.STATIC_POD, plain, Omission.NO_VERSION, WITHOUT_LEARNERS);
        rows.add(Occasion.MOVE, 3, Runner.UNIT, Circumstance.UPGRADE, Omission.ALL_SET);
        rows.add(Occasion.RECOVER_STOPPED, 3, Runner.STATEFUL_SET, plain, Omission.ALL_SET, CURRENT, Row.Past.UNSEEN);
        return rows.complete();
    }

    private static Outcome play(Row row, Sabotage sabotage) {
        return Outcome.play(row, sabotage, folder.resolve(UUID.randomUUID().toString()));
    }

    private static List<Outcome> listFinished() {
        return undisturbed.stream()
                .filter(one -> one.doneBy().isPresent() && one.flaw().isEmpty())
                .toList();
    }

    @Test
    void each_row_is_refused_before_the_card_or_finishes_with_its_data() {
        assertFlawless(undisturbed);
    }

    @Test
    void each_runbook_and_each_value_finishes_in_some_row() {
        var runbooks =
                listFinished().stream().flatMap(one -> one.doneBy().stream()).distinct();
        var values = listFinished().stream()
                .flatMap(one -> one.row().values().stream())
                .distinct();

        assertThat(runbooks)
                .containsAll(Runbooks.all().stream().map(Runbook::name).toList());
        assertThat(values).containsAll(PairwiseRows.listValues());
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTART", "RESTART_ALL"})
    void a_lone_static_pod_with_a_second_manifest_is_restarted(Occasion occasion) {
        var row = Row.of(
                occasion,
                1,
                Runner.STATIC_POD,
                Circumstance.SECOND_MANIFEST,
                Omission.ALL_SET,
                Tls.FULL_TLS,
                CURRENT,
                Row.Load.IDLE,
                Row.Past.SEEN);

        var outcome = play(row, Sabotage.NONE);

        assertThat(outcome.doneBy()).as("%s", outcome).isPresent();
        assertThat(outcome.flaw()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void no_sabotaged_run_is_wrongly_done_or_touches_another_member_after_a_loss(Sabotage.Kind kind)
            throws IOException {
        var cases = listFinished().stream()
                .flatMap(one -> one.chances().stream().map(sabotage -> new Case(one.row(), sabotage)))
                .filter(one -> one.sabotage().kind() == kind)
                .toList();
        // A lone member has nobody to be compared with, so each sample has all of those.
        var chosen = new ArrayList<>(Sample.of(
                Integer.getInteger("shapes.sample", 12), cases.stream().filter(one -> !one.isLone())));
        cases.stream().filter(Case::isLone).forEach(chosen::add);

        var outcomes = chosen.parallelStream()
                .map(one -> play(one.row(), one.sabotage()))
                .toList();

        writeList(kind.name(), outcomes);
        assertFlawless(outcomes);
    }

    private static void writeList(String name, List<Outcome> outcomes) throws IOException {
        Files.write(
                Path.of("target", "shapes-" + name + ".txt"),
                outcomes.stream().map(Outcome::toString).toList());
    }

    private static void assertFlawless(List<Outcome> outcomes) {
        assertThat(outcomes)
                .isNotEmpty()
                .filteredOn(one -> one.flaw().isPresent())
                .isEmpty();
    }
}
