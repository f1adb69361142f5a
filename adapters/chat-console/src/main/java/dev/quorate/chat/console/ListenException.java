package dev.quorate.chat.console;

/// The socket could not be opened. The message is one sentence for the person who starts the bot.
public final class ListenException extends Exception {
    private static final long serialVersionUID = 1;

    ListenException(String message) {
        super(message);
    }

    ListenException(String message, Throwable cause) {
        super(message, cause);
    }
}
