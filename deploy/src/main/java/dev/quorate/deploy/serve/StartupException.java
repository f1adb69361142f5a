package dev.quorate.deploy.serve;

/// Thrown if a chat cannot be started or the record cannot be trusted. The message is one sentence for the person who
/// starts the bot.
public final class StartupException extends RuntimeException {
    private static final long serialVersionUID = 1;

    StartupException(String message) {
        super(message);
    }

    StartupException(String message, Throwable cause) {
        super(message, cause);
    }
}
