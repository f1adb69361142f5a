package dev.quorate.deploy.cli;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.serve.ReloadSocket;
import dev.quorate.deploy.setup.SetupWizard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The last screen of `quorate init`: what the bot will be able to do, and the commands to run next.
record InitNextSteps(Path config) {

    List<String> describeNewConfiguration(SetupWizard.Result result, Optional<ChatKind> chat) {
        var lines = new ArrayList<>(List.of(
                "",
                (result.role().isPresent() ? "Nothing in Kubernetes" : "No host")
                        + " was changed. Once it runs, the bot:"));
        lines.add("  - watches the cluster, reports failures, and answers `health` and `diagnose`");
        result.snapshotFolder()
                .ifPresent(folder -> lines.add("  - saves a snapshot of etcd every 6 hours under " + folder));
        lines.add("  - serves its web page at http://127.0.0.1:" + result.pagePort()
                + " (say `page` in the chat to get a sign-in link)");
        lines.addAll(result.role().map(InitNextSteps::describeRole).orElseGet(() -> List.of(describeRepairs(result))));
        result.snapshotFolder().ifPresent(folder -> lines.addAll(describeChangeLog(folder)));
        result.access().ifPresent(access -> lines.addAll(describeAccess(access)));
        lines.addAll(describeStart(result));
        result.sharedSocket()
                .ifPresent(socket -> lines.addAll(describeSharedSocket(
                        result.people().stream()
                                .filter(login -> !login.equals(System.getProperty("user.name")))
                                .toList(),
                        socket)));
        if (chat.isPresent()) {
            lines.addAll(describeChatColleague(chat.get()));
        } else if (result.people().size() == 1) {
            lines.addAll(List.of(
                    "",
                    "To add the second person, who approves your repairs:",
                    "  " + Usage.commandLineFor("init --add-person LOGIN", config)));
        }
        if (result.access().isEmpty() && result.role().isEmpty()) {
            lines.addAll(List.of(
                    "",
                    "Later, to give it a login on the hosts so that it can run repairs itself:",
                    "  " + Usage.commandLineFor("init --add-ssh", config)));
        }
        var when = result.tunneled() ? "After the script has run, this shows" : "This shows";
        lines.addAll(List.of(
                "",
                when + " the cluster's health, also without a running bot.",
                "next: " + Usage.commandLineFor("health", config)));
        return lines;
    }

    private List<String> describeChangeLog(Path folder) {
        return List.of(
                "",
                "The change log is on, so that you can undo a wrong write or a deletion.",
                "It stores every key and value that is written to etcd, including secrets, under " + folder + ".",
                "Quorate encrypts neither the log nor the snapshots on this disk.",
                "The log reaches back about 2 days, to the oldest snapshot, and never more than "
                        + ChangeLogCatalog.MAX_AGE.toDays() + " days.",
                "It takes at most " + Amounts.bytes(ChangeLogSettings.DEFAULT.maxBytes()) + ".",
                "To turn it off, write `change-log: false` in " + config + ".");
    }

    private static String describeRepairs(SetupWizard.Result result) {
        return result.access().isPresent()
                ? "  - repairs the cluster, after a second person has approved the plan"
                : "It has no login on the etcd hosts. So it cannot read their logs or disks, and for most"
                        + " repairs it\nprints commands that you run yourself.";
    }

    private static List<String> describeRole(SetupWizard.Role role) {
        var kubeconfig = role.settings().kubeconfig();
        var kubectl = "kubectl"
                + kubeconfig
                        .file()
                        .map(file -> " --kubeconfig " + Usage.quotePath(file))
                        .orElse("")
                + kubeconfig
                        .context()
                        .map(context -> " --context " + ShellWords.quote(context))
                        .orElse("");
        return List.of(
                "  - repairs a pod after an approval if its rights allow that, and prints kubectl commands otherwise",
                "",
                "The bot has the rights of "
                        + kubeconfig.file().map(Path::toString).orElse("the kubeconfig of the user who starts it")
                        + ".",
                "It needs only those of the service account quorate in this file. Read the file, then apply it:",
                "  " + kubectl + " apply -f " + Usage.quotePath(role.file()),
                "Then run the bot in a pod with that service account. To run it elsewhere, make a kubeconfig for that",
                "account with this script, and name it in `kubernetes.kubeconfig`:",
                "  sh " + Usage.quotePath(role.kubeconfigScript()),
                "",
                "Apply the second file only if you want the bot to repair pods itself, after a second person's"
                        + " approval:",
                "  " + kubectl + " apply -f " + Usage.quotePath(role.repairFile()));
    }

    static List<String> describeSharedSocket(List<String> logins, Path socket) {
        var lines = new ArrayList<>(List.of(
                Amounts.list(logins) + " can talk to the bot from their own login on this machine:",
                "  quorate chat --socket " + Usage.quotePath(socket)));
        if (!isProgramPublic()) {
            lines.add("Other users cannot run your copy of Quorate. They can install their own with `deploy/install"
                    + " ~/.local`.");
        }
        return lines;
    }

    /// An installed Quorate has its Java inside.
    private static boolean isProgramPublic() {
        try {
            for (var folder = Path.of(System.getProperty("java.home", "/"));
                    folder != null;
                    folder = folder.getParent()) {
                if (!Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    List<String> describeReload() {
        return ReloadSocket.isBotRunning(config)
                ? List.of(
                        "The bot is running, and reads the file only when it is told to.",
                        "next: " + Usage.commandLineFor("reload", config))
                : List.of("The bot is not running. It reads the file when it starts.");
    }

    /// Says how to add somebody who approves in this chat.
    List<String> describeChatColleague(ChatKind chat) {
        return List.of(
                "",
                "To add a colleague who approves in " + chat.name() + ", replace NAME, and replace ID with "
                        + chat.accounts().example() + ":",
                "  " + Usage.commandLineFor("init --add-person NAME --accounts " + chat.name() + ":ID", config));
    }

    static String describeRefusedEdit(Path config, String why) {
        return TextEscaper.escapeLine("I did not change " + config + ", because " + why + ".");
    }

    List<String> describeAddedSsh(String cluster, SetupWizard.HostAccess access, boolean isEdited) {
        var lines = new ArrayList<>(List.of(""));
        if (isEdited) {
            lines.add("Added `ssh` and `hosts` to the cluster " + cluster + " in " + config + ". No host was changed.");
        } else {
            lines.addAll(List.of(
                    "No host was changed, and neither was " + config + ".",
                    "Add these lines to that file, below the line `endpoints:` of the cluster " + cluster + ":",
                    ""));
            lines.addAll(access.yaml().lines().toList());
        }
        lines.addAll(describeAccess(access));
        lines.addAll(List.of(
                "",
                "If the bot is running, make it read the changed file:",
                "  " + Usage.commandLineFor("reload", config),
                "",
                "next: " + Usage.commandLineFor("check", config)));
        return lines;
    }

    static List<String> describeAccess(SetupWizard.HostAccess access) {
        var lines = new ArrayList<>(List.of(
                "",
                "The bot needs root on the etcd hosts for repairs. The script below adds its SSH key to the user "
                        + access.user() + ",",
                "creates that user if it is missing, and allows it sudo without a password."));
        if (access.hasJumpHosts()) {
            lines.add("On each jump host it creates the user quorate-jump, who can only forward connections.");
        }
        lines.addAll(List.of(
                "Read the script. Then run it on this machine, as the user whose ssh reaches the hosts:",
                "  sh " + Usage.quotePath(access.grantScript()),
                "The access stays on the hosts, even if you uninstall Quorate, until you run "
                        + Usage.quotePath(access.revokeScript()) + "."));
        return lines;
    }

    private List<String> describeStart(SetupWizard.Result result) {
        if (!result.forService()) {
            return List.of(
                    "",
                    "Start the bot:",
                    "  " + Usage.commandLineFor("serve", config),
                    "Talk to it from another terminal:",
                    "  " + Usage.commandLineFor("chat", config));
        }
        return List.of(
                "",
                "Start the bot, and allow these people to talk to it:",
                "  sudo systemctl enable --now quorate && for login in " + String.join(" ", result.people())
                        + "; do sudo usermod -aG quorate $login; done",
                "After their next login, they can talk to it:",
                "  quorate chat");
    }
}
