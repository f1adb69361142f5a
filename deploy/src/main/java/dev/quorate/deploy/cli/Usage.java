package dev.quorate.deploy.cli;

import dev.quorate.deploy.setup.Setup;
import dev.quorate.runbooks.provision.HostForm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// The program's commands and options, and their help. They use picocli's builders, so no reflection is needed.
final class Usage {
    /// Where a package installs the configuration.
    static final Path CONFIG = Path.of("/etc/quorate/quorate.yaml");

    private static final List<String> EXIT_CODES = List.of(
            "Exit codes: 0 done or healthy; 1 refused, denied, failed, unhealthy; 2 wrong usage or configuration;",
            "3 timed out waiting; 4 stopped and needs a person.");

    static final String WELCOME = """
        quorate: a command is missing. Quorate repairs etcd from a chat, with the approval of a second person.
          quorate rehearse   watch a repair on a cluster in memory
          quorate init       write the configuration for your own cluster
          quorate health     look at it
        `quorate help` shows all commands.\
        """;

    /// Each command's help shows the examples that start with that command.
    private static final List<String> EXAMPLES = List.of(
            "rehearse",
            "init 10.0.1.1:2379",
            "init --certs /etc/kubernetes/pki/etcd",
            "init --inventory hosts.ini --people alice,bob,carol",
            "health",
            "health --endpoints 10.0.1.1:2379 --watch",
            "serve --config quorate.yaml",
            "chat",
            "chat -c 'replace member 10.0.1.2 because its disk died'",
            "check",
            "check etcd.service etcd.env",
            "check upgrade 3.6",
            "render prod node4 10.0.1.4 --form kubeadm",
            "record list --since 7d --limit 20",
            "record show 7f3a91c2",
            "record export 7f3a91c2 --format html > incident.html",
            "record verify",
            "completion bash",
            "manual | man -l -",
            "version",
            "help record list");

    private static final int WIDTH = 110;

    private Usage() {}

    static CommandSpec all() {
        var all = command("quorate", "Replaces failed etcd members from a chat, with the approval of a second person.")
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Prints the version.")
                        .build())
                .addSubcommand("rehearse", rehearse())
                .addSubcommand("init", init())
                .addSubcommand("health", health())
                .addSubcommand("serve", serve())
                .addSubcommand("check", check())
                .addSubcommand("render", render())
                .addSubcommand("chat", chat())
                .addSubcommand("record", records())
                .addSubcommand("version", command("version", "Prints the version, the build and the Java it runs on."))
                .addSubcommand(
                        "completion",
                        command("completion", "Prints completion for a shell.")
                                .addPositional(word(0, "SHELL", "bash, zsh or fish.")))
                .addSubcommand("manual", command("manual", "Prints the man page."))
                .addSubcommand("help", help());
        tree(all).forEach(command -> command.usageMessage().footer(footer(command)));
        return all;
    }

    /// What somebody types to run this command on the same configuration, as the same user.
    static String again(String command, Path config) {
        var name = config.toString();
        var word = name.matches("[\\w./-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
        return (System.getenv("SUDO_USER") != null && Setup.isRoot() ? "sudo " : "") + "quorate " + command
                + (config.equals(CONFIG) ? "" : " --config " + word);
    }

    static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().flatMap(below -> tree(below.getCommandSpec())));
    }

    private static String[] footer(CommandSpec command) {
        var lines = new ArrayList<>(List.of("Examples:"));
        EXAMPLES.stream()
                .map("  quorate "::concat)
                .filter(line -> line.startsWith("  " + command.qualifiedName(" ")))
                .limit(6)
                .forEach(lines::add);
        if (command.parent() == null) {
            lines.addAll(EXIT_CODES);
        }
        return lines.toArray(String[]::new);
    }

    private static CommandSpec init() {
        return reaching(command(
                        "init", "Asks your cluster about itself and writes the configuration. Changes no host."))
                .addOption(file("--config", "Where to write: " + CONFIG + " for root, else quorate.yaml."))
                .addOption(text("--name", "NAME", "What people call the cluster; main if it is left out."))
                .addOption(text("--people", "LOGINS", "Who may ask and approve, with commas between."))
                .addOption(text("--ssh-user", "USER", "The login on the hosts; from ~/.ssh/config if it is left out."))
                .addOption(text("--trust", "FINGERPRINTS", "The host keys to pin, as SHA256:..., with commas between."))
                .addOption(flag("--no-ssh", "Use etcd's API alone."))
                .addPositional(optional("ENDPOINT", "One member; the others are found from it."));
    }

    private static CommandSpec health() {
        return reaching(command("health", "Says who is healthy and who is not. Needs no bot and no configuration."))
                .addOption(config())
                .addOption(json())
                .addOption(flag("--watch", "Look every 2 s, and print what has changed."))
                .addPositional(optional("CLUSTER", "One of the configuration, or an endpoint; all if it is left out."));
    }

    private static CommandSpec reaching(CommandSpec command) {
        return command.addOption(
                        text("--endpoints", "URLS", "With commas between; else ETCDCTL_ENDPOINTS, or this machine."))
                .addOption(file("--inventory", "An Ansible inventory with a group whose name has etcd in it."))
                .addOption(file("--certs", "A folder of kubeadm's certificates, such as /etc/kubernetes/pki/etcd."))
                .addOption(file("--cacert", "The authority of etcd's certificates; else ETCDCTL_CACERT."))
                .addOption(file("--cert", "A client's certificate; else ETCDCTL_CERT."))
                .addOption(file("--key", "Its key; else ETCDCTL_KEY."))
                .addOption(text("--user", "USER", "A user of etcd with the role root; else ETCDCTL_USER."))
                .addOption(file("--password-file", "That user's password; else ETCDCTL_PASSWORD."));
    }

    private static OptionSpec file(String name, String description) {
        return typed(name, "FILE", Path.class, description);
    }

    private static OptionSpec typed(String name, String label, Class<?> type, String description) {
        return OptionSpec.builder(name)
                .paramLabel(label)
                .type(type)
                .description(description)
                .build();
    }

    private static PositionalParamSpec optional(String label, String description) {
        return PositionalParamSpec.builder()
                .paramLabel(label)
                .index("0")
                .arity("0..1")
                .type(String.class)
                .description(description)
                .build();
    }

    private static CommandSpec serve() {
        return command("serve", "Runs the bot in the foreground. SIGTERM parks the step that runs; SIGHUP reloads.")
                .addOption(config());
    }

    private static CommandSpec rehearse() {
        return command("rehearse", "Plays a repair on a cluster that exists in memory only, and leaves its record.")
                .addOption(OptionSpec.builder("--socket")
                        .paramLabel("FILE")
                        .type(String.class)
                        .description("Play it yourself: the socket for `quorate chat`; the room is ops, the people are"
                                + " alice, bob and carol.")
                        .build());
    }

    private static CommandSpec check() {
        return command(
                        "check",
                        "Tries everything that the configuration names, and whether replace, recover and restore would"
                            + " work. Changes nothing. Also reads files that set up etcd on a host: units, environment"
                            + " files, static pods, Ignition and more. Exits 1 if anything fails.",
                        "",
                        "check upgrade VERSION [CLUSTER] says instead whether an upgrade of etcd will work, as in"
                                + " `check upgrade 3.6`. Exits 1 if something is to be done first.")
                .addOption(flag("--syntax", "Only read the configuration; dial nothing."))
                .addOption(config())
                .addOption(json())
                .addPositional(PositionalParamSpec.builder()
                        .paramLabel("FILES")
                        .index("0..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(Path.class)
                        .description("Files of hosts. Without --config only they are checked, and nothing is dialed.")
                        .build());
    }

    private static CommandSpec render() {
        return command("render", "Prints the files with which a new host joins a cluster. Changes nothing.")
                .addOption(typed(
                        "--form",
                        "FORM",
                        HostForm.class,
                        "env, unit, config, quadlet, docker or kubeadm; else those of Container Linux."))
                .addOption(config())
                .addOption(json())
                .addPositional(word(0, "CLUSTER", "As the configuration calls it."))
                .addPositional(word(1, "NAME", "What the new member shall be called."))
                .addPositional(word(2, "ADDRESS", "The new host's IP address or DNS name, without a port."));
    }

    private static CommandSpec chat() {
        return command("chat", "Talks to the running bot over its Unix socket.")
                .addOption(config())
                .addOption(text("--socket", "FILE", "The bot's socket; the configuration's if it is left out."))
                .addOption(text("--room", "ROOM", "The room to talk in, such as ops."))
                .addOption(text(
                        "--as", "PERSON", "Speak as this person, by name or login; for root, where allow-as is on."))
                .addOption(OptionSpec.builder("-c", "--command")
                        .paramLabel("COMMAND")
                        .type(String.class)
                        .description(
                                "Say this one thing, print what follows until it is finished, and leave. With - say"
                                        + " each line of the standard input like this; an empty line ends each answer.")
                        .build())
                .addOption(json())
                .addOption(flag("--no-wait", "Leave as soon as the plan is posted."))
                .addOption(OptionSpec.builder("--timeout")
                        .paramLabel("SECONDS")
                        .type(Integer.class)
                        .description("Give up waiting after so many seconds.")
                        .build());
    }

    private static CommandSpec records() {
        var show = command("show", "Prints everything that happened in a run.")
                .addOption(config())
                .addOption(json())
                .addPositional(word(0, "RUN", "The run's id, or the first characters of its plan's digest."));
        var list = command("list", "Prints all runs, the newest first.")
                .addOption(text("--since", "TIME", "Such as 12h, 7d or 2026-12-01."))
                .addOption(text("--cluster", "CLUSTER", "Only its runs."))
                .addOption(typed("--limit", "N", Integer.class, "Only the newest N."))
                .addOption(config())
                .addOption(json());
        return command("record", "Reads the durable record, also while the bot runs.")
                .addSubcommand("list", list)
                .addSubcommand("show", show)
                .addSubcommand("export", export())
                .addSubcommand("verify", verify());
    }

    private static CommandSpec export() {
        return command("export", "Prints the record of a run, to be kept or read elsewhere.")
                .addOption(config())
                .addOption(text(
                        "--format",
                        "FORMAT",
                        "md (if it is left out), html, or json, which can be verified and holds the settings of the"
                                + " hosts' units in plain text, passwords in them included."))
                .addPositional(word(0, "RUN", "The run's id, or the first characters of its plan's digest."));
    }

    private static CommandSpec verify() {
        return command(
                        "verify",
                        "Verifies the whole record against its hashes, and names the first event that does not fit."
                                + " Exits 1 if there is one.")
                .addOption(config())
                .addOption(text(
                        "--checkpoint",
                        "CHECKPOINT",
                        "As it was posted at the end of a run: what lies before it must be what it was then."))
                .addPositional(PositionalParamSpec.builder()
                        .paramLabel("FILE")
                        .index("0")
                        .arity("0..1")
                        .type(Path.class)
                        .description("An export in JSON; the store of the configuration if it is left out.")
                        .build());
    }

    private static CommandSpec help() {
        return command("help", "Explains a command.")
                .addPositional(PositionalParamSpec.builder()
                        .paramLabel("COMMAND")
                        .index("0..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .description("The command, such as record show.")
                        .build());
    }

    private static CommandSpec command(String name, String... description) {
        var command = CommandSpec.create().name(name);
        command.usageMessage().description(description).width(WIDTH);
        return command.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Explains this command.")
                .build());
    }

    private static OptionSpec config() {
        return file("--config", "The configuration; " + CONFIG + " if it is left out.");
    }

    private static OptionSpec json() {
        return flag("--json", "One JSON object a line.");
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .description(description)
                .build();
    }

    private static PositionalParamSpec word(int index, String label, String description) {
        return PositionalParamSpec.builder()
                .paramLabel(label)
                .index(Integer.toString(index))
                .arity("1")
                .required(true)
                .type(String.class)
                .description(description)
                .build();
    }

    private static OptionSpec text(String name, String label, String description) {
        return typed(name, label, String.class, description);
    }
}
