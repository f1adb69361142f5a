package dev.quorate.core.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/// Measures what a computation costs, for a test that guards against one that explodes on some input.
///
/// Only the thread's own processor time counts, so other load does not. A fixed job is timed right afterwards, and
/// cancels out the machine's speed.
public final class ProcessorTime {
    private static final Pattern SETTING = Pattern.compile("(?i)\\b([a-z_]+)\\s*=\\s*(\\S+)");
    private static final String SETTINGS = "the member has ETCD_NAME = node1, and ".repeat(5_000);

    /// The fixed job's time on an ordinary machine, with only Java's first compiler.
    private static final Duration USUAL = Duration.ofMillis(10);

    static {
        // Until the job is compiled, the machine would look slower than it is, and a limit would be too lenient.
        for (var round = 0; round < 15; round++) {
            runFixedJob();
        }
    }

    private ProcessorTime() {}

    /// Returns the time that the work would take on an ordinary machine, or on this one if it is faster.
    public static Duration of(Runnable work) {
        var taken = nanosOf(work);
        var fixedJob = LongStream.range(0, 3)
                .map(_ -> nanosOf(ProcessorTime::runFixedJob))
                .min()
                .orElseThrow();
        var slowness = Math.max(1.0, (double) fixedJob / USUAL.toNanos());
        return Duration.ofNanos((long) (taken / slowness));
    }

    private static void runFixedJob() {
        assertThat(SETTING.matcher(SETTINGS).replaceAll("$2")).startsWith("the member has node1");
    }

    private static long nanosOf(Runnable work) {
        var threads = ManagementFactory.getThreadMXBean();
        var began = threads.getCurrentThreadCpuTime();
        work.run();
        return threads.getCurrentThreadCpuTime() - began;
    }
}
