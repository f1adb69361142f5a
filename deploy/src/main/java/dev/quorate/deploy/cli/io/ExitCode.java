package dev.quorate.deploy.cli.io;

/// The program's exit codes. The chat client has one more: 4 when a run stopped and needs a person.
public final class ExitCode {
    public static final int GOOD = 0;

    /// Refused, failed, unhealthy.
    public static final int BAD = 1;

    /// Wrong usage or configuration.
    public static final int USAGE = 2;

    /// The time to wait is over.
    public static final int TIMED_OUT = 3;

    private ExitCode() {}
}
