package dev.quorate.core.assessment.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// What the guards say of each size of a cluster, one test for each cell. Voter 1 leads, the last ones are dead, and
/// the healthy one that is stopped or removed is a follower.
///
/// - `V,H`: voters and how many of them are healthy; `Q`, `S`: quorum and tolerance
/// - `ok -> V2 S0`: the guard lets it happen; what is left. Of a stop: the tolerance while it is stopped; S0
///   means that losing any of the others would be an outage, and each of them is named
/// - `SPENDS_VOTE` and its like: why it is refused. After NO_QUORUM only disaster recovery is left
/// - `-`: there is no such case
class WorkedTableTest {
    private static final String TABLE = """
        V,H | Q | S  | remove dead | remove healthy | add learner, old server | add learner, new server | stop one healthy
        1,1 | 1 | 0  | -           | LOSES_QUORUM   | ok -> V1 S0             | ok -> V1 S0             | OUTAGE
        2,2 | 2 | 0  | -           | ok -> V1 S0    | ok -> V2 S0             | ok -> V2 S0             | OUTAGE
        2,1 | 2 | -1 | NO_QUORUM   | NO_QUORUM      | NO_QUORUM               | NO_QUORUM               | NO_QUORUM
        3,3 | 2 | 1  | -           | ok -> V2 S0    | ok -> V3 S1             | ok -> V3 S1             | ok -> V3 S0
        3,2 | 2 | 0  | ok -> V2 S0 | LOSES_QUORUM   | ETCD_REFUSES            | ETCD_REFUSES            | LOSES_QUORUM
        3,1 | 2 | -1 | NO_QUORUM   | NO_QUORUM      | NO_QUORUM               | NO_QUORUM               | NO_QUORUM
        4,4 | 3 | 1  | -           | ok -> V3 S1    | ok -> V4 S1             | ok -> V4 S1             | ok -> V4 S0
        4,3 | 3 | 0  | ok -> V3 S1 | SPENDS_VOTE    | ETCD_REFUSES            | ok -> V4 S0             | LOSES_QUORUM
        5,5 | 3 | 2  | -           | ok -> V4 S1    | ok -> V5 S2             | ok -> V5 S2             | ok -> V5 S1
        5,4 | 3 | 1  | ok -> V4 S1 | SPENDS_VOTE    | ETCD_REFUSES            | ok -> V5 S1             | ok -> V5 S0
        5,3 | 3 | 0  | ok -> V4 S0 | LOSES_QUORUM   | ETCD_REFUSES            | ETCD_REFUSES            | LOSES_QUORUM
        5,2 | 3 | -1 | NO_QUORUM   | NO_QUORUM      | NO_QUORUM               | NO_QUORUM               | NO_QUORUM
        """;

    private static final List<String> OLD = List.of("3.4.23", "3.4.45", "3.5.29", "3.6.10");
    private static final List<String> NEW = List.of("3.5.30", "3.5.33", "3.6.11", "3.7.1");
    private static final List<String> ALL =
            Stream.concat(OLD.stream(), NEW.stream()).toList();
    private static final Url NEW_MEMBER = Scene.peer(8);

    private record Row(int voters, int healthy, List<String> cells) {
        static Row of(String line) {
            var cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
            return new Row(cells.getFirst().charAt(0) - '0', cells.getFirst().charAt(2) - '0', cells);
        }

        ClusterHealth.Clear health(String version) {
            return GuardTest.health(voters, healthy, version);
        }

        /// Returns a healthy member that does not lead, if there is one.
        MemberId follower() {
            return Scene.id(healthy >= 2 ? 2 : 1);
        }
    }

    @TestFactory
    Stream<DynamicTest> the_guard_says_of_each_case_what_the_worked_table_says() {
        var columns = Row.of("0,0" + TABLE.lines().findFirst().orElseThrow().substring(3))
                .cells();
        return TABLE.lines()
                .skip(1)
                .map(Row::of)
                .flatMap(row -> IntStream.range(1, columns.size())
                        .filter(column -> !row.cells().get(column).equals("-"))
                        .mapToObj(column -> DynamicTest.dynamicTest(
                                row.cells().getFirst() + " " + columns.get(column) + ": "
                                        + row.cells().get(column),
                                () -> check(
                                        row, columns.get(column), row.cells().get(column)))));
    }

    private static void check(Row row, String column, String cell) {
        var quorum = row.health("3.4.23").quorum();
        switch (column) {
            case "Q" -> assertThat(quorum.majority()).hasToString(cell);
            case "S" -> assertThat(quorum.failureTolerance()).hasToString(cell);
            case "remove dead" -> is(cell, new Change.RemoveMember(Scene.id(row.voters())), row, ALL);
            case "remove healthy" -> is(cell, new Change.RemoveMember(row.follower()), row, ALL);
            case "add learner, old server" -> is(cell, new Change.AddLearner(NEW_MEMBER), row, OLD);
            case "add learner, new server" -> is(cell, new Change.AddLearner(NEW_MEMBER), row, NEW);
            case "stop one healthy" -> is(cell, new Change.Stop(row.follower()), row, ALL);
            default -> throw new IllegalArgumentException(column);
        }
    }

    private static void is(String cell, Change change, Row row, List<String> versions) {
        versions.forEach(version -> {
            var now = row.health(version);
            assertThat(words(change, now)).as(version).isEqualTo(cell);
            assertThat(fragile(change, now)).as("named on %s", version).isEqualTo(cell.endsWith(" S0"));
        });
    }

    private static String words(Change change, ClusterHealth.Clear now) {
        var left = Arithmetic.of(now).apply(change).quorum();
        return Guard.objection(change, now, NEW_MEMBER)
                .map(objection -> objection.reason().name())
                .orElse("ok -> V" + left.voters() + " S" + left.failureTolerance());
    }

    /// Checks that the change is allowed and that afterwards no healthy voter can be spared.
    private static boolean fragile(Change change, ClusterHealth.Clear now) {
        var left = Arithmetic.of(now).apply(change);
        return Guard.objection(change, now, NEW_MEMBER).isEmpty()
                && !left.cannotBeSpared().isEmpty()
                && left.cannotBeSpared().size() == left.quorum().healthy();
    }
}
