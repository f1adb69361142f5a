package dev.quorate.core.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class SocketsTest {
    @Test
    void an_interrupt_ends_the_wait_for_a_lookup_that_hangs() {
        var caller = Thread.currentThread();
        var answer = new Semaphore(0);
        Callable<Boolean> lookup = () -> {
            assertThat(Thread.currentThread()).isNotSameAs(caller);
            caller.interrupt();
            answer.acquireUninterruptibly();
            return true;
        };
        try {
            assertThatThrownBy(() -> Sockets.awaitLookup(lookup, Deadline.after(Await.DEADLINE)))
                    .isExactlyInstanceOf(InterruptedIOException.class);
        } finally {
            answer.release();
            var _ = Thread.interrupted();
        }
    }
}
