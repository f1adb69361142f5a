package dev.quorate.deploy.cli.io;

/// The command line does not fit. The message says what is wrong, in whole sentences.
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String command;

    /// `command` is what was understood, such as `quorate record list`.
    UsageException(String command, String message) {
        super(message);
        this.command = command;
    }

    public String helpCommand() {
        return command.replaceFirst("^quorate", "quorate help");
    }
}
