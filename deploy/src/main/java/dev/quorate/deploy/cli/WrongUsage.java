package dev.quorate.deploy.cli;

/// The command line does not fit. The message says what is wrong, in whole sentences.
final class WrongUsage extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String command;

    /// `command` is what was understood, such as `quorate record list`.
    WrongUsage(String command, String message) {
        super(message);
        this.command = command;
    }

    String helpCommand() {
        return command.replaceFirst("^quorate", "quorate help");
    }
}
