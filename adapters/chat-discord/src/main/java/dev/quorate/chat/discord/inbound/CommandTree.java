package dev.quorate.chat.discord.inbound;

import dev.quorate.core.command.Field;
import dev.quorate.core.command.Offer;
import dev.quorate.core.notice.Escaped;
import dev.quorate.core.plan.Phrase;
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

/// The grammar as `/quorate`: a subcommand for each command, an option for each argument. Discord allows 25 names on
/// a level, and people rely on the released ones. So the top level is fixed, and a new command goes under `more`.
///
/// Releases have used 26 names on the top level. An app may have a global command beside a guild's command of the same
/// name, and Discord lists the subcommands of both. So a global `/quorate` holds those that the guild's has no room
/// for.
final class CommandTree {
    static final String ROOT = "quorate";

    private static final String MORE = "more";
    private static final Set<String> ON_TOP = Set.of(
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
    private static final List<String> GLOBAL = List.of("page", "check-upgrade", "diagnose");

    private static final int MOST_ON_A_LEVEL = 25;

    /// It would push a released name out of `more`. People type it, or press its button.
    private static final String WITHOUT_ROOM = "add-members";

    /// Released both on top and under `more`.
    private static final String TWICE = "restore-cluster-from";

    private static final int LONGEST_NAME = 32;
    private static final int LONGEST_TEXT = 100;
    private static final int LONGEST_VALUE = 500;

    private final Map<String, Offer> byName = new LinkedHashMap<>();

    CommandTree(List<Offer> offers) {
        for (var offer : offers) {
            if (byName.put(name(offer.head()), offer) != null) {
                throw new IllegalArgumentException("two commands begin with `" + offer.head() + "`");
            }
        }
    }

    /// Finds a command by Discord's full name for it: `quorate replace-member`, or `quorate more save-snapshot`.
    Optional<Offer> find(String fullName) {
        return Optional.ofNullable(byName.get(fullName.substring(fullName.lastIndexOf(' ') + 1)));
    }

    Optional<Field> field(String fullName, String option) {
        return find(fullName)
                .flatMap(offer -> offer.fields().stream()
                        .filter(field -> field.name().equals(option))
                        .findFirst());
    }

    /// Returns the command to register in a guild. Throws if the commands do not fit even with the group.
    SlashCommandData data() {
        Predicate<String> below = name -> (!ON_TOP.contains(name) && !name.equals(WITHOUT_ROOM)) || name.equals(TWICE);
        var tooMany = byName.keySet().stream().filter(below).count() - MOST_ON_A_LEVEL;
        var onlyGlobal = GLOBAL.stream().limit(Math.max(0, tooMany)).toList();
        var more = subcommands(below.and(name -> !onlyGlobal.contains(name)));
        return root().addSubcommands(subcommands(ON_TOP::contains))
                .addSubcommandGroups(new SubcommandGroupData(MORE, "More plans and questions").addSubcommands(more));
    }

    /// Returns the command to register for the app. All that it has is also under `more`, while there is room.
    SlashCommandData global() {
        return root().setContexts(InteractionContextType.GUILD).addSubcommands(subcommands(GLOBAL::contains));
    }

    private static SlashCommandData root() {
        return Commands.slash(ROOT, "Ask about your etcd clusters, or for a change");
    }

    private List<SubcommandData> subcommands(Predicate<String> names) {
        return byName.entrySet().stream()
                .filter(named -> names.test(named.getKey()))
                .map(named -> subcommand(named.getKey(), named.getValue()))
                .toList();
    }

    private static String name(String head) {
        var name = head.replace(' ', '-');
        return name.substring(0, Math.min(LONGEST_NAME, name.length()));
    }

    private static SubcommandData subcommand(String name, Offer offer) {
        return new SubcommandData(name, Escaped.cut(offer.summary(), LONGEST_TEXT))
                .addOptions(offer.fields().stream().map(CommandTree::option).toList());
    }

    private static OptionData option(Field field) {
        return new OptionData(
                        OptionType.STRING,
                        field.name(),
                        Escaped.cut(field.about(), LONGEST_TEXT),
                        field.required(),
                        isCompleted(field.kind()))
                .setMaxLength(LONGEST_VALUE);
    }

    private static boolean isCompleted(Phrase.Kind kind) {
        return switch (kind) {
            case NAME, REASON -> false;
            case MEMBER, MEMBERS, SNAPSHOT, ADDRESS, CLUSTER, PLAN, RUN, COMMAND, VERSION, TIME -> true;
        };
    }
}
