package dev.quorate.chat.discord.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.testing.ViolationLog;
import java.util.List;
import java.util.stream.Stream;

/// The slash commands that the bot registers, for all guilds or for one.
final class CommandRoutes {
    private final World world;
    private final ViolationLog violationLog;

    CommandRoutes(World world, ViolationLog violationLog) {
        this.world = world;
        this.violationLog = violationLog;
    }

    Answer replaceGlobal(ReceivedCall call) {
        return replace(call, "");
    }

    /// Creates a global command, or replaces the one of that name.
    Answer upsertGlobal(ReceivedCall call) {
        own(call);
        var violations = CommandRules.violations(List.of(call.body()));
        if (!violations.isEmpty()) {
            violationLog.addAll("commands", violations);
            throw Refused.invalid(violations);
        }
        var made = made(call.body(), "");
        var others = world.commands().getOrDefault("", List.of()).stream()
                .filter(known -> !known.get("name").equals(made.get("name")));
        world.commands().put("", Stream.concat(others, Stream.of(made)).toList());
        return Answer.ok(made);
    }

    Answer replaceInGuild(ReceivedCall call) {
        if (!world.guilds().containsKey(call.at(3))
                || !world.guilds().get(call.at(3)).isBotIn()) {
            throw new Refused(403, 50_001, "Missing Access");
        }
        return replace(call, call.at(3));
    }

    private Answer replace(ReceivedCall call, String guild) {
        own(call);
        var commands = Json.list(call.body(), "list");
        var violations = CommandRules.violations(commands);
        if (!violations.isEmpty()) {
            violationLog.addAll("commands", violations);
            throw Refused.invalid(violations);
        }
        world.commands()
                .put(
                        guild,
                        commands.stream().map(command -> made(command, guild)).toList());
        return Answer.ok(Json.array(world.commands().get(guild)));
    }

    private ObjectNode made(JsonNode command, String guild) {
        ObjectNode made = command.deepCopy();
        made.put("id", world.nextId());
        made.put("application_id", World.APP);
        made.put("version", world.nextId());
        made.put("type", 1);
        for (var name : List.of("default_member_permissions", "contexts")) {
            if (!made.has(name)) {
                made.set(name, Json.nothing());
            }
        }
        if (!guild.isEmpty()) {
            made.put("guild_id", guild);
        }
        return made;
    }

    Answer listGlobal(ReceivedCall call) {
        own(call);
        return Answer.ok(Json.array(world.commands().getOrDefault("", List.of())));
    }

    Answer listInGuild(ReceivedCall call) {
        own(call);
        return Answer.ok(Json.array(world.commands().getOrDefault(call.at(3), List.of())));
    }

    private static void own(ReceivedCall call) {
        if (!call.at(1).equals(World.APP)) {
            throw new Refused(403, 20_012, "You are not authorized to perform this action on this application");
        }
    }
}
