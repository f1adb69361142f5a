package dev.quorate.host;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Whether an act could begin: it says so with a NUL, which no greeting of a login shell holds.
final class Readiness implements Gulp.Sip {
    private final CountDownLatch settled = new CountDownLatch(1);

    /// The end of stdout counts as settled, because nobody reads our answer then.
    boolean isSettledIn(Duration time) throws InterruptedException {
        return settled.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void from(InputStream stream) throws IOException {
        try {
            var next = stream.read();
            while (next > 0) {
                next = stream.read();
            }
        } finally {
            settled.countDown();
        }
    }
}
