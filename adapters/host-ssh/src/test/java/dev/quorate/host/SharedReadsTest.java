package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import dev.quorate.host.ssh.StreamDrainer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SharedReadsTest {
    private static final ScriptCommand EXAMINE = ScriptCommand.of(HostScript.EXAMINE, "etcd.service");

    private final TestClock clock = new TestClock();
    private final Instant asked = clock.now();
    private final SharedReads reads = new SharedReads(clock);
    private final CountDownLatch answering = new CountDownLatch(1);
    private final SlowHost host = new SlowHost();

    @Test
    void people_who_ask_together_get_the_answer_of_one_run() {
        var callers = List.of(ask(), ask(), ask());

        answering.countDown();

        assertThat(callers).extracting(Caller::answer).containsOnly("run 1");
    }

    @Test
    void a_run_that_began_before_the_question_is_not_joined() {
        var _ = ask();
        clock.pass(Duration.ofMillis(1));

        assertRunsAlone(ask(host, EXAMINE, Await.DEADLINE, clock.now()));
    }

    @Test
    void a_run_that_began_before_an_action_ended_is_not_joined() {
        var _ = ask();
        reads.closeRunning();

        assertRunsAlone(ask());
    }

    @Test
    void another_command_is_another_read() {
        var _ = ask();

        assertRunsAlone(ask(host, ScriptCommand.of(HostScript.EXAMINE, "other.service"), Await.DEADLINE, asked));
    }

    @Test
    void a_caller_with_more_time_does_not_end_with_a_shorter_run() {
        var _ = ask();

        assertRunsAlone(ask(host, EXAMINE, Await.DEADLINE.multipliedBy(2), asked));
    }

    @Test
    void each_host_is_read_by_itself() {
        var other = new SlowHost();
        var callers = List.of(ask(), ask(other, EXAMINE, Await.DEADLINE, asked));

        answering.countDown();

        assertThat(callers).extracting(Caller::answer).containsOnly("run 1");
        assertThat(other.runs).hasValue(1);
    }

    @Test
    void an_answer_is_not_kept() {
        answering.countDown();

        assertThat(reads.run(host, EXAMINE, Await.DEADLINE, asked)).isEqualTo(answerOfRun(1));
        assertThat(reads.run(host, EXAMINE, Await.DEADLINE, asked)).isEqualTo(answerOfRun(2));
    }

    @Test
    void the_interruption_of_the_first_caller_leaves_the_run_to_the_others() {
        var first = ask();
        var second = ask();

        first.thread().interrupt();
        assertThat(Await.result("the first caller's end", first.outcome())).isInstanceOf(ScriptOutcome.Lost.class);
        answering.countDown();

        assertThat(second.answer()).isEqualTo("run 1");
    }

    private void assertRunsAlone(Caller second) {
        answering.countDown();
        assertThat(second.answer()).isEqualTo("run 2");
    }

    private Caller ask() {
        return ask(host, EXAMINE, Await.DEADLINE, asked);
    }

    /// Returns when the caller waits for a run that the host has begun.
    private Caller ask(SlowHost target, ScriptCommand command, Duration deadline, Instant since) {
        var outcome = new FutureTask<>(() -> reads.run(target, command, deadline, since));
        var thread = Thread.startVirtualThread(outcome);
        Await.until("a waiting caller", () -> thread.getState() == Thread.State.WAITING && target.runs.get() > 0);
        return new Caller(thread, outcome);
    }

    private static ScriptOutcome answerOfRun(int number) {
        return new ScriptOutcome.Exited(0, "run " + number, "", Duration.ZERO);
    }

    private record Caller(Thread thread, FutureTask<ScriptOutcome> outcome) {
        String answer() {
            return ((ScriptOutcome.Exited) Await.result("an answer", outcome)).out();
        }
    }

    private final class SlowHost implements ScriptRunner {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        public ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline) {
            var number = runs.incrementAndGet();
            Await.latch("the host's answer", answering);
            return answerOfRun(number);
        }

        @Override
        public String explainNoStart() {
            return "";
        }

        @Override
        public String adviseOnNoStart() {
            return "";
        }
    }
}
