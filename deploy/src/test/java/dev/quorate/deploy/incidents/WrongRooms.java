package dev.quorate.deploy.incidents;

import dev.quorate.core.run.RunProgress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Searches every room's messages, edits, whispers and files for the name of another room's cluster or run.
final class WrongRooms {
    private static final Pattern NAME = Pattern.compile("incident-\\d{3}");
    private static final Pattern RUN = Pattern.compile("\\d{8}-\\d{6}-[0-9a-f]{4,}");

    private final BotWithBothChats bot;
    private final Map<String, String> clusterOfRun;
    private final List<String> wrong = new ArrayList<>();
    private int bodies;

    WrongRooms(BotWithBothChats bot, List<RunProgress> runs) {
        this.bot = bot;
        clusterOfRun = runs.stream()
                .collect(Collectors.toMap(
                        run -> run.run().value(),
                        run -> run.request().plan().ask().cluster().value()));
    }

    void look(Incident incident) {
        look(incident, "Slack", atSlack(incident));
        look(incident, "Discord", atDiscord(incident));
    }

    List<String> wrong() {
        return List.copyOf(wrong);
    }

    /// How many messages, edits, whispers and files were looked through.
    int bodies() {
        return bodies;
    }

    private void look(Incident incident, String chat, List<String> said) {
        bodies += said.size();
        var own = said.stream().filter(body -> body.contains(incident.name())).count();
        var ends = said.stream().filter(body -> body.contains("done")).count();
        if (own == 0 || ends == 0) {
            wrong.add(incident.name() + " is not spoken of in its room at " + chat + ", or has no end there");
        }
        said.forEach(body -> {
            NAME.matcher(body).results().map(found -> found.group()).forEach(name -> check(incident, chat, name, body));
            RUN.matcher(body)
                    .results()
                    .map(found -> clusterOfRun.getOrDefault(found.group(), incident.name()))
                    .forEach(name -> check(incident, chat, name, body));
        });
    }

    private void check(Incident incident, String chat, String name, String body) {
        if (!name.equals(incident.name())) {
            wrong.add(name + " in the room of " + incident.name() + " at " + chat + ": " + body);
        }
    }

    private List<String> atSlack(Incident incident) {
        var slack = bot.slack();
        var files = slack.messages(incident.slackRoom()).stream()
                .filter(message -> message.has("files"))
                .flatMap(message -> message.getAsJsonArray("files").asList().stream())
                .map(file -> text(slack.file(file.getAsJsonObject().get("id").getAsString())));
        return Stream.concat(slack.sent(incident.slackRoom()).stream(), files).toList();
    }

    /// The channel and the threads below its messages.
    private List<String> atDiscord(Incident incident) {
        var discord = bot.discord();
        var threads = discord.messages(incident.discordRoom()).stream()
                .map(message -> message.path("id").asText())
                .filter(id -> discord.thread(id).isPresent());
        return Stream.concat(Stream.of(incident.discordRoom()), threads)
                .flatMap(this::inDiscord)
                .toList();
    }

    private Stream<String> inDiscord(String room) {
        var discord = bot.discord();
        var files = discord.messages(room).stream()
                .flatMap(message -> message.path("attachments").valueStream())
                .map(file -> text(discord.file(file.path("id").asText())));
        return Stream.of(discord.sent(room).stream(), discord.whispers(room).stream(), discord.messages(room).stream())
                .flatMap(bodies -> bodies.map(Object::toString))
                .collect(Collectors.collectingAndThen(
                        Collectors.toList(), bodies -> Stream.concat(bodies.stream(), files)));
    }

    private static String text(byte[] file) {
        return new String(file, StandardCharsets.ISO_8859_1);
    }
}
