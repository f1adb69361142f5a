package dev.quorate.deploy.cli;

import dev.quorate.core.port.chat.People;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.NewChat;
import dev.quorate.deploy.setup.SetupWizard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Words the command that puts a rehearsal's chat, room and approver into the configuration of a real bot.
///
/// - `config`: the real bot's file; empty if `init` has not run yet
/// - `login`: that of the person who runs the rehearsal
record RehearsalHandover(NewChat chat, Optional<Path> config, String login) {

    /// The account and the login become one person, so the reader must confirm that both are theirs.
    List<String> describe(People.Account approver) {
        var lines = new ArrayList<>(List.of(
                "The command below adds this chat and channel to your own bot. It lists " + approver
                        + ", who approved, as " + login + ".",
                "If that account is a colleague's, put your own id in its place."));
        if (config.isEmpty()) {
            lines.add("Replace ENDPOINT with a member of your cluster, such as 10.0.1.1:2379. TLS options are as for"
                    + " etcdctl.");
        }
        lines.add("  " + formatCommand(approver));
        return lines;
    }

    private String formatCommand(People.Account approver) {
        var words = new ArrayList<>(List.of("quorate", "init"));
        var isForService = config.map(Usage.DEFAULT_CONFIG::equals).orElseGet(() -> Files.exists(Usage.DEFAULT_CONFIG));
        if (isForService && !login.equals("root")) {
            words.addFirst("sudo");
        }
        if (config.isEmpty()) {
            words.addAll(List.of("--no-ssh", "ENDPOINT"));
        }
        words.addAll(List.of("--add-chat", chat.room()));
        if (!hasChat()) {
            chat.toAssignments().forEach(assignment -> words.addAll(List.of("--set", ShellWords.quote(assignment))));
        }
        words.addAll(List.of(
                "--add-person",
                ShellWords.quote(login),
                "--accounts",
                ShellWords.quote("unix:" + login + "," + approver)));
        if (config.isPresent() && !isForService) {
            words.addAll(List.of("--config", Usage.quotePath(config.get())));
        }
        return String.join(" ", words);
    }

    private boolean hasChat() {
        return config.isPresent()
                && ConfigurationFile.readChatKeys(config.get(), chat.kind().name())
                        .equals(chat.keys());
    }

    String personName() {
        return SetupWizard.personNameOf(login);
    }
}
