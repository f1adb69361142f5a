package dev.quorate.deploy.cli.io;

import java.io.PrintStream;

/// Shows progress on stderr for work that takes over a second. A terminal gets one line that is updated. A log gets an
/// occasional line, and only for work that can be counted.
public final class ProgressIndicator implements AutoCloseable {
    private static final String CLEAR = "\r\033[K";
    private static final int SECONDS_BETWEEN_LINES = 10;

    private final PrintStream err;
    private final String what;
    private String count = "";
    private boolean shown;
    private boolean over;

    ProgressIndicator(PrintStream err, String what) {
        this.err = err;
        this.what = what;
        Thread.ofPlatform().daemon().name("waiting").start(this::printUntilClosed);
    }

    public synchronized void setProgress(int done, int all) {
        count = ", " + done + " of " + all;
    }

    private synchronized void printUntilClosed() {
        try {
            for (var seconds = 1; !over; seconds++) {
                wait(1000);
                if (!over && CommandOutput.isTerminal()) {
                    err.print(CLEAR + what + count + ", " + seconds + " s");
                    err.flush();
                    shown = true;
                } else if (!over && !count.isEmpty() && seconds % SECONDS_BETWEEN_LINES == 0) {
                    err.println(what + count);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        over = true;
        notifyAll();
        if (shown) {
            err.print(CLEAR);
            err.flush();
        }
    }
}
