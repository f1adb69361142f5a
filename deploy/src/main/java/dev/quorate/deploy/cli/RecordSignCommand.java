package dev.quorate.deploy.cli;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.store.OpenStore;
import java.util.ArrayList;

/// `quorate record sign`.
record RecordSignCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of("sign", """
        Signs a PostgreSQL store that was written without store-key-file.
        Stop all bots first. Unfinished runs are halted, because their approvals may be forged.\
        """, RecordSignCommand::new)
            .withOptions(Option.CONFIG)
            .withExamples("record sign");

    @Override
    public int run() {
        if (!(ConfigurationFile.readStore(given.configFile()) instanceof StoreSettings.Postgresql store)) {
            return streams.fail("I signed nothing: the bot signs a SQLite store by itself.");
        }
        try {
            var open = OpenStore.signerFor(store).sign(clock.now());
            var lines = new ArrayList<String>();
            lines.add(open.isPresent() ? "Signed " + store.address() + "." : store.address() + " needs no signing.");
            open.filter(runs -> !runs.isEmpty()).ifPresent(runs -> {
                lines.add("These plans were open. Anybody who could write to the database could have forged them:");
                runs.forEach(run -> lines.add(describe(run)));
                lines.add("None goes on without a person. Do not approve, retry or abort one that nobody knows.");
            });
            lines.add("Start each bot:  systemctl start quorate");
            return streams.print(lines);
        } catch (StoreException e) {
            return streams.fail(String.valueOf(e.getMessage()));
        }
    }

    private static String describe(RunProgress run) {
        var approvers = Vote.approvals(run.votes()).stream().map(Vote::person).toList();
        return TextEscaper.escapeLine("  %s  %s: %s, asked for by %s, approved by %s"
                .formatted(
                        run.digest().brief(),
                        run.stateLabel(),
                        run.plan().title(),
                        run.request().asker(),
                        approvers.isEmpty() ? "nobody" : String.join(" and ", approvers)));
    }
}
