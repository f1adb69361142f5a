package dev.quorate.core.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A button that says a command for whoever presses it. It may ask a question, ask for a plan or take an incident. It
/// never votes or orders: only a plan's card, which shows what is decided, has such buttons.
public final class CommandButton {
    /// Discord's ids have 100 characters, four of which are our prefix. Slack's have 255.
    private static final int MAX_COMMAND_LENGTH = 96;

    /// Slack's labels have 75 characters, Discord's 80.
    private static final int MAX_LABEL_LENGTH = 75;

    private static final Pattern PLAIN_COMMAND = Pattern.compile("[a-z][\\w.:,/*=+ -]*");

    private final String command;

    private CommandButton(String command) {
        this.command = command;
    }

    /// Returns empty if the command decides something, or if a chat could not carry it.
    public static Optional<CommandButton> of(String command) {
        if (command.length() > MAX_COMMAND_LENGTH
                || !PLAIN_COMMAND.matcher(command).matches()) {
            return Optional.empty();
        }
        // `stop member` asks for a plan, and stops no run.
        var text = CommandWords.of(command).lowerCaseText().replaceFirst("^stop member ", "");
        var words = Stream.of(text.split(" ", -1));
        return words.anyMatch(BuiltInCommands::isDecision) ? Optional.empty() : Optional.of(new CommandButton(command));
    }

    /// Returns a button for each of the commands that can have one.
    public static List<CommandButton> forCommands(List<String> commands) {
        return commands.stream()
                .distinct()
                .flatMap(command -> of(command).stream())
                .toList();
    }

    public String command() {
        return command;
    }

    /// Whether it takes an incident.
    public boolean isAck() {
        return command.equals("ack") || command.startsWith("ack ");
    }

    public String label() {
        return command.length() <= MAX_LABEL_LENGTH ? command : command.substring(0, MAX_LABEL_LENGTH - 1) + "\u2026";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CommandButton button && button.command.equals(command);
    }

    @Override
    public int hashCode() {
        return command.hashCode();
    }

    @Override
    public String toString() {
        return command;
    }
}
