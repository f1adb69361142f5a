package dev.quorate.deploy.cli;

import dev.quorate.deploy.check.PolicyCheck;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ChatAdder;
import dev.quorate.deploy.setup.NewChat;
import dev.quorate.deploy.setup.NewPerson;
import dev.quorate.deploy.setup.PersonAdder;
import dev.quorate.deploy.setup.SetupException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate init --add-chat`: connects the bot to a room of a chat service, and lists somebody's account there.
record AddChatCommand(
        Path config, NewChat chat, Optional<String> cluster, Optional<NewPerson> person, CommandOutput streams)
        implements Command {

    @Override
    public int run() throws SetupException {
        var code = edit();
        if (code != ExitCode.GOOD) {
            return code;
        }
        var next = new InitNextSteps(config);
        var lines = new ArrayList<String>();
        PolicyCheck.listWarnings(ConfigurationFile.read(config)).forEach(warning -> lines.add(warning.format()));
        lines.addAll(next.describeChatColleague(chat.kind()));
        lines.add("");
        lines.addAll(next.describeReload());
        return streams.print(lines);
    }

    /// Changes the file, says what has happened, and returns the exit code.
    int edit() throws SetupException {
        var adder = new ChatAdder(
                config, config.toAbsolutePath().normalize().equals(Usage.DEFAULT_CONFIG), cluster, streams.dialog());
        var added = "The room " + chat.room()
                + person.map(one -> " and the accounts of " + one.name() + " are")
                        .orElse(" is");
        return switch (adder.add(chat, person)) {
            case PersonAdder.Listed(_, var isChanged) ->
                streams.print(List.of(added + (isChanged ? " now in " : " already in ") + config + "."));
            case PersonAdder.NotEdited refusal -> AddPersonCommand.printRefusal(config, refusal, streams);
        };
    }
}
