package dev.quorate.deploy.cli;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.check.PolicyCheck;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ChatSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.setup.NewPerson;
import dev.quorate.deploy.setup.PersonAdder;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.yaml.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;

/// `quorate init --add-person`: lists somebody under `people`, and says how that person reaches the bot.
record AddPersonCommand(Path config, NewPerson person, CommandOutput streams) implements Command {

    @Override
    public int run() throws SetupException {
        return switch (new PersonAdder(config).add(person)) {
            case PersonAdder.Listed(var configuration, var isChanged) ->
                streams.print(describe(configuration, isChanged));
            case PersonAdder.NotEdited refusal -> printRefusal(config, refusal, streams);
        };
    }

    /// Prints the lines to add by hand, and returns the exit code.
    static int printRefusal(Path config, PersonAdder.NotEdited refusal, CommandOutput streams) {
        var code = streams.fail(InitNextSteps.describeRefusedEdit(config, refusal.why()));
        refusal.additions().forEach(addition -> {
            streams.print(List.of(""));
            streams.print(addition.describe());
        });
        return code;
    }

    private List<String> describe(Configuration configuration, boolean isChanged) {
        var name = person.name();
        var groups = configuration.people().findByName(name).stream()
                .flatMap(listed -> listed.groups().stream())
                .sorted()
                .toList();
        var lines = new ArrayList<>(List.of(name + (isChanged ? " is now in " : " is already in ") + config
                + (groups.isEmpty() ? "" : ", as a member of " + Amounts.list(groups)) + "."));
        PolicyCheck.listWarnings(configuration).forEach(warning -> lines.add(warning.format()));
        lines.add("");
        if (person.hasAnotherLogin()) {
            var login = person.login().orElseThrow();
            configuration
                    .chats()
                    .console()
                    .ifPresentOrElse(
                            console -> lines.addAll(describeConsole(login, console)),
                            () -> lines.add("This bot has no console, so " + name + " needs a chat account."));
        }
        for (var account : person.accounts()) {
            if (!account.chat().equals("unix")) {
                lines.add(
                        configuration.chats().hasService(account.chat())
                                ? "To test the account, " + name + " says `whoami` to the bot in " + account.chat()
                                        + "."
                                : "The " + account.chat() + " account works only after you add " + account.chat()
                                        + " with `quorate init --add-chat " + account.chat() + ":CHANNEL`.");
            }
        }
        lines.add("");
        lines.addAll(new InitNextSteps(config).describeReload());
        return lines;
    }

    private List<String> describeConsole(String login, ChatSettings.Console console) {
        var shared = console.sharedSocket();
        if (shared.isPresent()) {
            return InitNextSteps.describeSharedSocket(List.of(login), shared.get());
        }
        var socket = config.equals(Usage.DEFAULT_CONFIG) ? "" : " --socket " + Usage.quotePath(console.socket());
        return List.of(
                "Allow " + login + " to use the console:",
                "  sudo usermod -aG " + ShellWords.quote(readGroup(console.socket())) + " " + ShellWords.quote(login),
                "After the next login, " + login + " talks to the bot with:",
                "  quorate chat" + socket);
    }

    /// The service's folder exists only while the service runs.
    private static String readGroup(Path socket) {
        try {
            return Files.readAttributes(socket.resolveSibling("."), PosixFileAttributes.class)
                    .group()
                    .getName();
        } catch (IOException _) {
            return SecretFile.SERVICE_USER;
        }
    }
}
