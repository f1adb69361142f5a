package dev.quorate.chat.console.client;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The client could not connect to a bot. The message is one line for the person at the terminal.
final class BotUnreachableException extends Exception {
    private static final long serialVersionUID = 1;
    private static final String START_ADVICE =
            "If it is just starting, try again in a few seconds. Otherwise start it with `sudo systemctl start"
                    + " quorate` or `quorate serve --config FILE`.";

    private BotUnreachableException(String message, Throwable cause) {
        super(message, cause);
    }

    static BotUnreachableException at(Path socket, IOException cause) {
        return new BotUnreachableException(explain(socket, cause), cause);
    }

    private static String explain(Path socket, IOException cause) {
        if (Files.notExists(socket)) {
            return "no bot listens at " + socket + ". " + START_ADVICE;
        }
        return cause instanceof ConnectException
                ? "the bot that listened at " + socket + " is gone. " + START_ADVICE
                : "you may not open " + socket + "; ask the bot's owner to run `quorate init --add-person "
                        + System.getProperty("user.name") + "`, which says how you get access";
    }
}
