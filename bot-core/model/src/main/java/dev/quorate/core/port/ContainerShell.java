package dev.quorate.core.port;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/// Runs commands in one container of a pod. Thread-safe.
public interface ContainerShell {
    /// Returns within the deadline; the command may outlive that. After a broken handshake the command may start
    /// without its stdin, even twice. So one that changes something must first wait for a word on stdin.
    Result run(List<String> command, Input stdin, Output stdout, Duration deadline);

    /// Runs on a thread of its own, which is interrupted when the command has ended. Its return ends stdin.
    interface Input {
        void writeTo(OutputStream stdin) throws IOException;
    }

    /// The command waits while this does not read. What it leaves unread is dropped.
    interface Output {
        void readFrom(InputStream stdout) throws IOException;
    }

    /// Each `why` is one clause without secrets.
    sealed interface Result {}

    /// `err` is the beginning of stderr, and is not redacted.
    record Exited(int status, String err) implements Result {}

    /// The command has got none of its stdin. `instead` says in whole sentences what to do.
    record NotStarted(String why, String instead) implements Result {}

    /// The command may have run, and may still be running.
    record Lost(String why, boolean isTimeout) implements Result {}
}
