package dev.quorate.deploy.serve;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.net.SyslogAppender;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.status.Status;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends lines to a log on another machine: syslog over UDP, facility auth, severity info. Lost lines are not resent.
/// Sending is asynchronous, because the host lookup is slow while no name server answers.
final class SyslogSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SyslogSender.class);
    private static final String TAG = "quorate: %msg";
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_QUEUED_LINES = 100;

    private final String server;
    private final LoggerContext context = new LoggerContext();
    private final SyslogAppender appender;
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_QUEUED_LINES),
            Thread.ofPlatform().daemon().name("syslog").factory());

    SyslogSender(InetSocketAddress at) {
        this(at, new SyslogAppender());
    }

    /// The appender looks the host up when it starts.
    SyslogSender(InetSocketAddress at, SyslogAppender appender) {
        this.appender = appender;
        this.server = at.getHostString() + ":" + at.getPort();
        appender.setContext(context);
        appender.setSyslogHost(at.getHostString());
        appender.setPort(at.getPort());
        appender.setFacility("AUTH");
        appender.setSuffixPattern(TAG);
    }

    void send(String line) {
        try {
            executor.execute(() -> sendNow(line));
        } catch (RejectedExecutionException e) {
            LOG.warn("syslog at {} did not receive this line: {}", server, line, e);
        }
    }

    /// Looks the host up if it has not been found yet.
    private void sendNow(String line) {
        context.getStatusManager().clear();
        if (!appender.isStarted()) {
            appender.start();
        }
        appender.doAppend(new LoggingEvent(TAG, context.getLogger("record"), Level.INFO, line, null, null));
        context.getStatusManager().getCopyOfStatusList().stream()
                .filter(status -> status.getEffectiveLevel() >= Status.WARN)
                .findFirst()
                .ifPresent(status ->
                        LOG.warn("syslog at {} may not have this line: {} ({})", server, line, status.getMessage()));
    }

    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("syslog at {} does not have the last lines", server);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        appender.stop();
        context.stop();
    }
}
