package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Checks with etcd after a disturbed replacement: exactly one member left, one joined, and three are healthy.
final class MembershipAudit {
    private static final Pattern REMOVED = Pattern.compile("removed member ([0-9a-f]+) from cluster");
    private static final Pattern ADDED = Pattern.compile("added (?:member|learner) ([0-9a-f]+) ");

    private final Set<String> before = new TreeSet<>(Etcd.members(1).keySet());
    private final String gone = Etcd.idOf(2);

    /// Reads the journals of both survivors: each has applied every change of the membership.
    void isOneRemovalAndOneAdd() throws InterruptedException {
        Await.until("three healthy voters", Etcd::isHealthy);
        var now = Etcd.members(1).keySet();
        assertThat(now).doesNotContain(gone);
        var ever = new TreeSet<>(before);
        ever.addAll(now);
        assertThat(ever).as("ids before and now").hasSize(before.size() + 1);
        for (var survivor : List.of(1, 3)) {
            var journal = Lab.journal(survivor);
            assertThat(ids(REMOVED, journal))
                    .as("removed, by host %s", survivor)
                    .containsExactly(gone);
            assertThat(new TreeSet<>(ids(ADDED, journal)))
                    .as("ever added, by host %s", survivor)
                    .isEqualTo(ever);
        }
    }

    /// Checks that no change was made twice, for a run that a person has to finish.
    void isNothingTwice() throws InterruptedException {
        for (var survivor : List.of(1, 3)) {
            var journal = Lab.journal(survivor);
            assertThat(List.of(gone)).containsAll(ids(REMOVED, journal));
            assertThat(ids(REMOVED, journal)).hasSizeLessThanOrEqualTo(1);
            var added = new TreeSet<>(ids(ADDED, journal));
            added.removeAll(before);
            assertThat(added).as("added, by host %s", survivor).hasSizeLessThanOrEqualTo(1);
        }
    }

    private static List<String> ids(Pattern pattern, List<String> journal) {
        return journal.stream()
                .flatMap(line -> pattern.matcher(line).results())
                .map(found -> found.group(1))
                .toList();
    }
}
