package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.dv8tion.jda.api.interactions.commands.Command;
import net.dv8tion.jda.api.interactions.commands.CommandAutoCompleteInteraction;
import net.dv8tion.jda.api.interactions.commands.CommandInteractionPayload;
import net.dv8tion.jda.api.interactions.commands.OptionMapping;
import net.dv8tion.jda.api.interactions.commands.SlashCommandInteraction;

/// Turns `/quorate` into the equivalent typed command, and suggests values while somebody fills it in.
record SlashCommandHandler(
        SlashCommandTree tree,
        OptionCompleter completion,
        Set<String> guilds,
        MessageHandler handler,
        InteractionAcknowledger answers) {
    static final String WRONG_PLACE_REPLY =
            "I did nothing. I answer in the channels of the servers that I am set up for, and"
                    + " questions in a direct message to me.";

    private static final int MAX_CHOICES = 25;
    private static final int MAX_CHOICE_LENGTH = 100;
    private static final int MAX_ECHO_LENGTH = 300;

    void onCommand(SlashCommandInteraction command) {
        var sentence = tree.find(command.getFullCommandName())
                .map(commandForm -> commandForm.toCommandText(optionValues(command)));
        var user = command.getUser();
        if (user.isBot() || user.isSystem() || sentence.isEmpty()) {
            answers.refuse(
                    command, "I did nothing. I do not know this command any more; type / to see the current commands.");
            return;
        }
        var id = command.getId();
        switch (InputOrigin.of(command, guilds)) {
            case InputOrigin.Room room -> sendCommand(command, room.commandLocation(id, user.getId()), sentence.get());
            case InputOrigin.DirectMessage(var channel) ->
                sendCommand(command, DiscordLocation.inDirectMessage(channel, id, user.getId()), sentence.get());
            case InputOrigin.Elsewhere _ -> answers.refuse(command, WRONG_PLACE_REPLY);
        }
    }

    /// The handler returns in time, and tells the person if it could not keep the words.
    private void sendCommand(SlashCommandInteraction command, DiscordLocation location, String sentence) {
        answers.markPending(location);
        handler.handle(location.toCommand(sentence, "cmd/" + command.getId()));
        answers.acknowledge(command, location, echoText(sentence));
    }

    /// Echoes the command but promises no answer, because a user who sends too much at once is silently ignored.
    private static String echoText(String sentence) {
        return "I read: `" + TextEscaper.truncate(TextEscaper.escapeLabel(sentence), MAX_ECHO_LENGTH) + "`";
    }

    private static Map<String, String> optionValues(CommandInteractionPayload command) {
        return command.getOptions().stream()
                .collect(Collectors.toMap(
                        OptionMapping::getName, option -> ChatInputNormalizer.normalize(option.getAsString())));
    }

    /// Suggests values only in our rooms, because the names of clusters and members are not for everybody.
    void onAutocomplete(CommandAutoCompleteInteraction typing) {
        var choices = InputOrigin.of(typing, guilds) instanceof InputOrigin.Room room
                ? findCandidates(typing, room)
                : List.<CompletionItem>of();
        var fitting = choices.stream().filter(choice -> choice.value().length() <= MAX_CHOICE_LENGTH);
        answers.suggest(
                typing,
                fitting.limit(MAX_CHOICES).map(SlashCommandHandler::toChoice).toList());
    }

    private static Command.Choice toChoice(CompletionItem item) {
        var label = TextEscaper.truncate(TextEscaper.escapeForChat(item.label()), MAX_CHOICE_LENGTH);
        return new Command.Choice(label, item.value());
    }

    private List<CompletionItem> findCandidates(CommandAutoCompleteInteraction typing, InputOrigin.Room room) {
        var typed = typing.getFocusedOption();
        var cluster = Optional.ofNullable(typing.getOption("cluster")).map(OptionMapping::getAsString);
        var roomName = DiscordLocation.CHAT_NAME + ":" + room.channel();
        return tree.findField(typing.getFullCommandName(), typed.getName())
                .map(field -> completion.suggest(
                        field.kind(), roomName, cluster, ChatInputNormalizer.normalize(typed.getValue())))
                .orElse(List.of());
    }
}
