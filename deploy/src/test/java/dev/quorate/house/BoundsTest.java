package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every queue that others can fill faster than we drain it is bounded. The search for secrets never runs a regular
/// expression on their input.
@Tag("house")
final class BoundsTest {
    /// Unbounded classes that pass items between threads.
    private static final Set<String> ENDLESS = Set.of(
            "ConcurrentLinkedQueue",
            "ConcurrentLinkedDeque",
            "LinkedTransferQueue",
            "PriorityBlockingQueue",
            "DelayQueue",
            "ScheduledThreadPoolExecutor");

    /// These are bounded only if they are given a capacity.
    private static final Set<String> MAY_HAVE_AN_END = Set.of("LinkedBlockingQueue", "LinkedBlockingDeque");

    /// These executors keep waiting tasks in an unbounded queue.
    private static final Set<String> POOLS = Set.of(
            "newFixedThreadPool",
            "newSingleThreadExecutor",
            "newScheduledThreadPool",
            "newSingleThreadScheduledExecutor",
            "newWorkStealingPool");

    private static final List<String> EXPRESSIONS = List.of("matches", "replaceAll", "replaceFirst", "split");

    @Test
    void every_queue_between_threads_has_an_end() {
        assertThat(endless(CompiledClasses.everyone())).isEmpty();
    }

    @Test
    void secrets_are_looked_for_without_regular_expressions() {
        var rooms = CompiledClasses.core()
                .that(com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage(
                        "dev.quorate.core.redaction"));
        assertThat(rooms).isNotEmpty();
        assertThat(rooms.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(BoundsTest::usesAnExpression)
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    @Test
    void queues_without_an_end_are_found() {
        var own = new ClassFileImporter().importClasses(Endless.class);
        assertThat(endless(own)).hasSize(3);
    }

    private static List<String> endless(JavaClasses classes) {
        return classes.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(BoundsTest::isEndless)
                .map(JavaAccess::getDescription)
                .toList();
    }

    private static boolean isEndless(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        if (!owner.getPackageName().equals("java.util.concurrent")) {
            return false;
        }
        var isMade = access.getTarget().getName().equals("<init>");
        return (isMade && ENDLESS.contains(owner.getSimpleName()))
                || (isMade && MAY_HAVE_AN_END.contains(owner.getSimpleName()) && !takesANumber(access))
                || (owner.getSimpleName().equals("Executors")
                        && POOLS.contains(access.getTarget().getName()));
    }

    private static boolean takesANumber(JavaAccess<?> access) {
        return access.getDescription().contains("<init>(int)>");
    }

    private static boolean usesAnExpression(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return owner.getPackageName().equals("java.util.regex")
                || (owner.isEquivalentTo(String.class)
                        && EXPRESSIONS.contains(access.getTarget().getName()));
    }

    /// What the rule must find.
    private static final class Endless {
        @SuppressWarnings("UnusedMethod") // read by the rule, called by nobody
        Stream<Object> all() {
            return Stream.of(
                    new LinkedBlockingQueue<String>(),
                    new ConcurrentLinkedQueue<String>(),
                    Executors.newFixedThreadPool(1),
                    new LinkedBlockingQueue<String>(1));
        }
    }
}
