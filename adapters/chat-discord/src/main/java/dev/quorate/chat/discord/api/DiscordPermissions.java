package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.dv8tion.jda.api.Permission;

/// The permissions that the bot's role needs in a room and why, and a pure calculation of those it has. Source:
/// discord-api-docs, developers/topics/permissions.mdx.
public final class DiscordPermissions {
    private static final Map<Permission, String> REQUIRED = Map.of(
            Permission.VIEW_CHANNEL, "to be in the room at all",
            Permission.MESSAGE_SEND, "to say anything",
            Permission.MESSAGE_ATTACH_FILES, "for journals, whole plans and pictures",
            Permission.MESSAGE_HISTORY,
                    "to see whether a plan is still there when somebody approves it, and to say nothing twice");

    /// Without these, a run's messages go to the channel instead of a thread.
    private static final Map<Permission, String> REQUIRED_FOR_THREADS = Map.of(
            Permission.CREATE_PUBLIC_THREADS, "for the thread of a run",
            Permission.MESSAGE_SEND_IN_THREADS, "for the thread of a run");

    private static final long ALL_PERMISSIONS = -1L;

    private DiscordPermissions() {}

    /// Returns the required permissions, named as in Discord's settings, each with its purpose.
    public static Map<Permission, String> requiredPermissions() {
        return REQUIRED;
    }

    public static Map<Permission, String> threadPermissions() {
        return REQUIRED_FOR_THREADS;
    }

    /// Returns a member's permissions in a channel.
    ///
    /// - `guild`, `member`, `channel`: as the REST API returns them
    static long effectivePermissions(JsonNode guild, JsonNode member, JsonNode channel) {
        var everyone = guild.path("id").asText();
        var id = member.path("user").path("id").asText();
        var roles = new ArrayList<String>();
        member.path("roles").forEach(role -> roles.add(role.asText()));
        var base = basePermissions(guild, everyone, roles);
        if (guild.path("owner_id").asText().equals(id) || has(base, Permission.ADMINISTRATOR)) {
            return ALL_PERMISSIONS;
        }
        var overwrites = overwritesById(channel);
        var granted = applyOverwrites(base, overwrites, List.of(everyone));
        granted = applyOverwrites(granted, overwrites, roles);
        return applyOverwrites(granted, overwrites, List.of(id));
    }

    static boolean has(long bits, Permission permission) {
        return (bits & permission.getRawValue()) != 0;
    }

    private static long basePermissions(JsonNode guild, String everyone, List<String> roles) {
        var base = 0L;
        for (var role : guild.path("roles")) {
            var id = role.path("id").asText();
            if (id.equals(everyone) || roles.contains(id)) {
                base |= role.path("permissions").asLong();
            }
        }
        return base;
    }

    private static Map<String, JsonNode> overwritesById(JsonNode channel) {
        var overwrites = new TreeMap<String, JsonNode>();
        channel.path("permission_overwrites")
                .forEach(overwrite -> overwrites.put(overwrite.path("id").asText(), overwrite));
        return overwrites;
    }

    /// Applies the overwrites of these ids together. An allow by one wins over a deny by another.
    private static long applyOverwrites(long granted, Map<String, JsonNode> overwrites, List<String> ids) {
        var deny = 0L;
        var allow = 0L;
        for (var id : ids) {
            var overwrite = overwrites.get(id);
            if (overwrite != null) {
                deny |= overwrite.path("deny").asLong();
                allow |= overwrite.path("allow").asLong();
            }
        }
        return (granted & ~deny) | allow;
    }

    /// `View Channel, Send Messages`.
    static String joinNames(List<Permission> some) {
        return some.stream().map(Permission::getName).sorted().collect(Collectors.joining(", "));
    }
}
