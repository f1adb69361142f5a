package dev.quorate.deploy.cli.io;

/// The program's exit codes. The chat client has two more: 3 when it timed out waiting, and 4 when a run stopped and
/// needs a person.
public final class ExitCode {
    public static final int GOOD = 0;

    /// Refused, failed, unhealthy.
    public static final int BAD = 1;

    /// Wrong usage or configuration.
    public static final int USAGE = 2;

    private ExitCode() {}
}
