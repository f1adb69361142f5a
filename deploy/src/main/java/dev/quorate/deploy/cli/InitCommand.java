package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.CannotSetUp;
import dev.quorate.deploy.setup.Discovery;
import dev.quorate.deploy.setup.Setup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `quorate init`: finds the cluster, writes the configuration, checks it, and says what comes next.
record InitCommand(Call.Init call, Clock clock, Streams streams) {
    int run() throws InterruptedException, CannotSetUp {
        JavaLogging.redirect();
        var config = call.config().orElse(Setup.isRoot() ? Usage.CONFIG : Path.of("quorate.yaml"));
        var setup = new Setup(config, config.equals(Usage.CONFIG), call.choices(), System.getenv(), streams.dialog());
        streams.print(List.of("Looking for etcd ..."));
        var written = setup.write(new Discovery(call.hints(), System.getenv(), streams.dialog(), clock).find());
        var read = ConfigurationFile.read(config);
        var check = new CheckCommand(new Call.Check(Optional.of(config), List.of(), false), clock, streams);
        // Skips premature findings: the hosts do not have the new key yet, and the service creates the console's
        // folder.
        check.print(check.findings(withoutLogins(read), Optional.empty()).stream()
                .filter(finding -> !finding.what().startsWith("host ")
                        && !(written.forService() && finding.what().startsWith("console ")))
                .toList());
        return streams.print(next(written, config));
    }

    private static Configuration withoutLogins(Configuration read) {
        return new Configuration(
                read.store(),
                read.clusters().stream()
                        .map(one ->
                                new ClusterSettings(one.inventory(), one.tls(), one.auth(), Optional.empty(), Map.of()))
                        .toList(),
                read.people(),
                read.policy(),
                read.chats(),
                read.witnesses());
    }

    private static List<String> next(Setup.Written written, Path config) {
        var lines = new ArrayList<String>();
        written.grant()
                .ifPresent(command -> lines.addAll(List.of(
                        "",
                        "I have changed no host. This gives the bot root there: it adds the bot's key to these logins,"
                                + " and lets them sudo without a password:",
                        "  " + command)));
        lines.addAll(List.of(
                "",
                "This starts the bot; `" + (written.forService() ? "quorate chat" : Usage.again("chat", config))
                        + "` talks to it:",
                written.forService()
                        ? "  sudo systemctl enable --now quorate && for login in " + String.join(" ", written.people())
                                + "; do sudo usermod -aG quorate $login; done   # the group counts from their next"
                                + " login"
                        : "  " + Usage.again("serve", config),
                "",
                "next: " + Usage.again("health", config)));
        return lines;
    }
}
