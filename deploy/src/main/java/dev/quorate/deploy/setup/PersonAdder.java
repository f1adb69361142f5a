package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.deploy.config.ChatSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ConfigurationEditor.Addition;
import dev.quorate.deploy.yaml.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Adds a person to the configuration, and gives that person a way to the console.
public final class PersonAdder {

    public sealed interface Outcome {}

    /// `isChanged` is false if the file had everything already.
    public record Listed(Configuration configuration, boolean isChanged) implements Outcome {}

    /// The file is as it was. `why` is a clause.
    public record NotEdited(String why, List<Addition> additions) implements Outcome {

        public NotEdited {
            additions = List.copyOf(additions);
        }
    }

    private final Path config;
    private final SharedSocketFolder sharedFolder;
    private final Function<String, Optional<UserPrincipal>> users;

    public PersonAdder(Path config) {
        this(config, SharedSocketFolder.DEFAULT, SetupWizard::findUser);
    }

    PersonAdder(Path config, SharedSocketFolder sharedFolder, Function<String, Optional<UserPrincipal>> users) {
        this.config = config;
        this.sharedFolder = sharedFolder;
        this.users = users;
    }

    public Outcome add(NewPerson person) throws SetupException {
        return add(Optional.of(person), List.of());
    }

    /// Makes the `others` in the same edit.
    Outcome add(Optional<NewPerson> person, List<Addition> others) throws SetupException {
        var before = ConfigurationFile.read(config);
        var additions = new ArrayList<>(others);
        if (person.isPresent()) {
            additions.addAll(person.get().toAdditions(before));
            checkLogin(person.get(), before);
        }
        var needsSocket = person.filter(NewPerson::hasAnotherLogin).isPresent()
                && before.chats().console().filter(this::isPrivate).isPresent();
        var socket = needsSocket ? Optional.of(createFolder(before)) : Optional.<Path>empty();
        socket.ifPresent(path -> additions.add(
                new Addition(List.of("chats", "console"), List.of("shared-socket: " + new TextNode(path.toString())))));
        if (additions.isEmpty()) {
            return new Listed(before, false);
        }
        try {
            var refusal = new ConfigurationEditor(config).add(additions);
            if (refusal.isEmpty()) {
                return new Listed(ConfigurationFile.read(config), true);
            }
            socket.ifPresent(PersonAdder::removeFolder);
            return new NotEdited(refusal.get(), additions);
        } catch (ConfigException e) {
            socket.ifPresent(PersonAdder::removeFolder);
            throw new SetupException(
                    "I changed nothing, because the file would be invalid: " + String.join(" ", e.lines()));
        }
    }

    /// The kernel knows users by number, so two logins with one number would be one person at the console.
    private void checkLogin(NewPerson person, Configuration configuration) throws SetupException {
        if (person.login().isEmpty()) {
            return;
        }
        var login = person.login().get();
        var user = users.apply(login);
        if (user.isEmpty()) {
            throw new SetupException("This machine has no login " + login + ", so I changed nothing. For somebody"
                    + " who uses only a chat, add --accounts slack:ID, discord:ID or mattermost:ID.");
        }
        var people = configuration.people();
        for (var other : people.all()) {
            if (!other.name().equals(person.name())
                    && people.accounts(other.name()).stream()
                            .anyMatch(account -> account.chat().equals("unix")
                                    && users.apply(account.id()).equals(user))) {
                throw new SetupException("The login " + login + " has the same user ID as that of " + other.name()
                        + ". A second person needs an account of their own.");
            }
        }
    }

    /// A socket elsewhere, such as the service's in /run, has a group for the people who may use it.
    private boolean isPrivate(ChatSettings.Console console) {
        var home = Path.of(System.getProperty("user.home", "."));
        return console.sharedSocket().isEmpty()
                && (console.socket()
                                .startsWith(config.toAbsolutePath()
                                        .resolveSibling(".")
                                        .normalize())
                        || (home.getNameCount() > 0 && console.socket().startsWith(home)));
    }

    private Path createFolder(Configuration configuration) throws SetupException {
        try {
            return sharedFolder.create(configuration.store().folder());
        } catch (IOException e) {
            throw new SetupException("I cannot create a directory for the console in " + sharedFolder.parent() + " ("
                    + e.getMessage() + "). Set chats.console.shared-socket to a path that other users can reach.");
        }
    }

    private static void removeFolder(Path socket) {
        try {
            Files.delete(socket.resolveSibling(".").normalize());
        } catch (IOException _) {
            // An empty folder does no harm.
        }
    }
}
