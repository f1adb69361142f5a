package dev.quorate.chat.discord.inbound;

import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.FormField;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.dv8tion.jda.api.interactions.InteractionContextType;
import net.dv8tion.jda.api.interactions.commands.OptionType;
import net.dv8tion.jda.api.interactions.commands.build.Commands;
import net.dv8tion.jda.api.interactions.commands.build.OptionData;
import net.dv8tion.jda.api.interactions.commands.build.SlashCommandData;
import net.dv8tion.jda.api.interactions.commands.build.SubcommandData;
import net.dv8tion.jda.api.interactions.commands.build.SubcommandGroupData;
import net.dv8tion.jda.api.utils.data.DataArray;
import net.dv8tion.jda.api.utils.data.DataObject;

/// The grammar as slash commands, with an option for each argument. Discord allows 25 names on a level, and both
/// levels of `/quorate` are full. So its lists are fixed, and every other command is a slash command
/// of its own, such as `/quorate-add-members`. No command's path depends on which others there are.
///
/// An app may have a global command beside a guild's command of the same name, and Discord lists the subcommands of
/// both. So a global `/quorate` holds the subcommands that the guild's has no room for.
final class SlashCommandTree {
    static final String ROOT_NAME = "quorate";

    private static final String MORE_GROUP = "more";
    private static final Set<String> DIRECT_SUBCOMMANDS = Set.of(
            "replace-member",
            "add-member",
            "promote-member",
            "promote-proxy",
            "remove-member",
            "move-member",
            "recover-cluster-from",
            "restore-cluster-from",
            "preview",
            "approve",
            "deny",
            "withdraw",
            "recheck",
            "stop",
            "resume",
            "retry",
            "abort",
            "health",
            "members",
            "status",
            "brief",
            "clusters",
            "whoami",
            "help");

    /// Only questions: a guild's limits on who may use its `/quorate` do not apply to the global one.
    private static final List<String> GLOBAL_SUBCOMMANDS = List.of("page", "check-upgrade", "diagnose");

    private static final Set<String> MORE_SUBCOMMANDS = Set.of(
            "restore-cluster-from",
            "restart-member",
            "save-snapshot",
            "defragment-cluster",
            "diagnose",
            "page",
            "check-upgrade",
            "certificates",
            "size",
            "logs",
            "snapshots",
            "space",
            "version",
            "history",
            "approvers",
            "quiet",
            "replace-members",
            "restart-members",
            "defragment-member",
            "free-space",
            "start-member",
            "mount-disk-on",
            "fix-owner-on",
            "fix-peer-url-of",
            "move-leader-to");

    private static final String PREFIX = ROOT_NAME + "-";
    private static final int MAX_COMMANDS = 100;
    private static final int MAX_CHARACTERS = 8_000;
    private static final int MAX_TEXT_LENGTH = 100;
    private static final int MAX_VALUE_LENGTH = 500;

    private final Map<String, CommandForm> formsByName = new LinkedHashMap<>();

    SlashCommandTree(List<CommandForm> offers) {
        for (var commandForm : offers) {
            if (formsByName.put(commandForm.leadingWords().replace(' ', '-'), commandForm) != null) {
                throw new IllegalArgumentException("two commands begin with `" + commandForm.leadingWords() + "`");
            }
        }
    }

    /// Finds a command by Discord's full name for it, such as `quorate more save-snapshot` or `quorate-add-members`.
    Optional<CommandForm> find(String fullName) {
        var start = fullName.startsWith(PREFIX) ? PREFIX.length() : fullName.lastIndexOf(' ') + 1;
        return Optional.ofNullable(formsByName.get(fullName.substring(start)));
    }

    Optional<FormField> findField(String fullName, String option) {
        return find(fullName)
                .flatMap(commandForm -> commandForm.fields().stream()
                        .filter(field -> field.name().equals(option))
                        .findFirst());
    }

    /// Returns the commands to register in a guild, `/quorate` first. Throws if one does not fit. JDA checks the names
    /// and the size of each level.
    List<SlashCommandData> guildCommands() {
        var commands = new ArrayList<SlashCommandData>();
        commands.add(rootCommand()
                .addSubcommands(subcommands(DIRECT_SUBCOMMANDS::contains))
                .addSubcommandGroups(new SubcommandGroupData(MORE_GROUP, "More plans and questions")
                        .addSubcommands(subcommands(MORE_SUBCOMMANDS::contains))));
        subcommands(name -> !DIRECT_SUBCOMMANDS.contains(name) && !MORE_SUBCOMMANDS.contains(name))
                .forEach(own -> commands.add(Commands.slash(PREFIX + own.getName(), own.getDescription())
                        .addOptions(own.getOptions())));
        requireAtMost(MAX_COMMANDS, commands.size(), "slash commands");
        commands.forEach(command -> requireAtMost(
                MAX_CHARACTERS, countCharacters(command.toData()), "characters in /" + command.getName()));
        return commands;
    }

    private static void requireAtMost(int most, int count, String what) {
        if (count > most) {
            throw new IllegalArgumentException("Discord allows " + most + " " + what + ", and there are " + count);
        }
    }

    private static int countCharacters(DataObject part) {
        return part.getString("name").length()
                + part.getString("description").length()
                + part.optArray("options").stream()
                        .flatMap(options -> options.stream(DataArray::getObject))
                        .mapToInt(SlashCommandTree::countCharacters)
                        .sum();
    }

    /// Returns the command to register for the app. All that it has is also under `more`.
    SlashCommandData globalCommand() {
        return rootCommand()
                .setContexts(InteractionContextType.GUILD)
                .addSubcommands(subcommands(GLOBAL_SUBCOMMANDS::contains));
    }

    private static SlashCommandData rootCommand() {
        return Commands.slash(ROOT_NAME, "Ask about your etcd clusters, or for a change");
    }

    private List<SubcommandData> subcommands(Predicate<String> names) {
        return formsByName.entrySet().stream()
                .filter(named -> names.test(named.getKey()))
                .map(named -> toSubcommand(named.getKey(), named.getValue()))
                .toList();
    }

    private static SubcommandData toSubcommand(String name, CommandForm commandForm) {
        var summary = TextEscaper.truncate(commandForm.summary(), MAX_TEXT_LENGTH);
        var options = commandForm.fields().stream().map(SlashCommandTree::toOption);
        return new SubcommandData(name, summary).addOptions(options.toList());
    }

    private static OptionData toOption(FormField field) {
        var about = TextEscaper.truncate(field.about(), MAX_TEXT_LENGTH);
        return new OptionData(OptionType.STRING, field.name(), about, field.required(), hasAutocomplete(field.kind()))
                .setMaxLength(MAX_VALUE_LENGTH);
    }

    private static boolean hasAutocomplete(Phrase.Kind kind) {
        return switch (kind) {
            case NAME, REASON, STEP, PERIOD, VALUE, KEYS -> false;
            case MEMBER, MEMBERS, SNAPSHOT, ADDRESS, CLUSTER, PLAN, RUN, COMMAND, VERSION, TIME -> true;
        };
    }
}
