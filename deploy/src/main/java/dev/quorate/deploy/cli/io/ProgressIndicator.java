package dev.quorate.deploy.cli.io;

import java.io.PrintStream;

/// Shows progress on stderr for work that takes over a second. A terminal gets one line that is updated. A log gets an
/// occasional line, and only for work that can be counted.
public final class ProgressIndicator implements AutoCloseable {
    private static final String CLEAR_LINE = "\r\033[K";
    private static final int SECONDS_BETWEEN_LINES = 10;

    private final PrintStream err;
    private final String label;
    private String countText = "";
    private boolean isShown;
    private boolean isClosed;

    ProgressIndicator(PrintStream err, String label) {
        this.err = err;
        this.label = label;
        Thread.ofPlatform().daemon().name("waiting").start(this::printUntilClosed);
    }

    public synchronized void setProgress(int done, int all) {
        countText = ", " + done + " of " + all;
    }

    private synchronized void printUntilClosed() {
        try {
            for (var seconds = 1; !isClosed; seconds++) {
                wait(1000);
                if (!isClosed && CommandOutput.isTerminal()) {
                    err.print(CLEAR_LINE + label + countText + ", " + seconds + " s");
                    err.flush();
                    isShown = true;
                } else if (!isClosed && !countText.isEmpty() && seconds % SECONDS_BETWEEN_LINES == 0) {
                    err.println(label + countText);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        if (isShown) {
            err.print(CLEAR_LINE);
            err.flush();
        }
    }
}
