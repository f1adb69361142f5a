package dev.quorate.etcd;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Clock;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Runs each observation and call in its own thread, so that no caller waits past the deadline, whatever the network
/// does.
final class DeadlineExecutor implements AutoCloseable {
    /// Extra time after the deadline, in which the work can notice the timeout itself.
    private static final Duration DEADLINE_GRACE = Duration.ofMillis(250);

    private final Clock clock;
    private final ExecutorService threads;

    DeadlineExecutor(String name, Clock clock) {
        this.clock = clock;
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(name, 0).factory());
    }

    ExecutorService threads() {
        return threads;
    }

    interface ObservationTask {
        GrpcMemberObserver.Observation read() throws IOException, InterruptedException;
    }

    /// Observes one endpoint. `explain` gives the cause of a failed connection or call.
    EndpointView observe(
            Url endpoint, Duration deadline, ObservationTask reader, Function<Exception, NoAnswerCause> explain) {
        var at = clock.now();
        var start = System.nanoTime();
        Supplier<Evidence> evidence =
                () -> new Evidence(at, endpoint.toString(), Duration.ofNanos(System.nanoTime() - start));
        Function<NoAnswerCause, EndpointView> silent =
                why -> EndpointView.Silent.of(endpoint, evidence.get(), why.kind(), why.clause());
        Callable<EndpointView> observation = () -> {
            try {
                var seen = reader.read();
                return new EndpointView.Answered(endpoint, evidence.get(), seen.status(), seen.reading());
            } catch (NoStatusException e) {
                return silent.apply(e.why());
            } catch (IOException | StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
                return silent.apply(explain.apply(e));
            }
        };
        return runWithin(deadline, observation).orElseGet(() -> silent.apply(explainNoAnswer(deadline)));
    }

    private static NoAnswerCause explainNoAnswer(Duration deadline) {
        return Thread.currentThread().isInterrupted()
                ? new NoAnswerCause(EndpointView.Silence.OTHER, "the bot was told to stop")
                : NoAnswerCause.timeout(deadline);
    }

    /// Runs the work. Returns empty if the deadline passes or the thread is interrupted.
    <T> Optional<T> runWithin(Duration deadline, Callable<T> work) {
        var under = threads.submit(work);
        try {
            return Optional.of(under.get(deadline.plus(DEADLINE_GRACE).toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("an observation or a call failed in a way it must not", e);
        } finally {
            under.cancel(true);
        }
    }

    /// Interrupts all running observations and calls.
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
