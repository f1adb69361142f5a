package dev.quorate.deploy.check;

import dev.quorate.deploy.config.ChatSettings.Console;
import dev.quorate.deploy.config.Configuration;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Checks whether people can reach the bot through the chats and get a plan approved there.
final class ConsoleCheck {
    private ConsoleCheck() {}

    static List<CheckLine> run(Configuration configuration) {
        var configured = configuration.chats().console();
        return configured.map(console -> checkConsole(console, configuration)).orElse(List.of());
    }

    private static List<CheckLine> checkConsole(Console console, Configuration configuration) {
        var lines = new ArrayList<CheckLine>();
        var needsGroup =
                console.sharedSocket().isEmpty() && configuration.people().all().size() > 1;
        lines.add(checkSocket(console.socket(), needsGroup));
        console.sharedSocket().map(ConsoleCheck::checkSharedSocket).ifPresent(lines::add);
        if (!configuration.people().hasAccountsOn("unix")) {
            lines.add(CheckLine.warn(
                    "console: nobody under `people` has a unix account",
                    "add unix: LOGIN to each person who should use the console"));
        }
        if (console.allowAs()) {
            lines.add(CheckLine.warn(
                    "console: allow-as lets root speak as anybody, so root can approve its own plans",
                    "remove allow-as, unless this bot is only for practice"));
        }
        return lines;
    }

    private static CheckLine checkSocket(Path socket, boolean needsGroup) {
        var name = "console " + socket;
        var folder = StoreCheck.nearestExistingPath(Objects.requireNonNullElse(socket.getParent(), Path.of("/")));
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return CheckLine.fail(
                    name + ": " + folder + " is not a directory that " + System.getProperty("user.name") + " can write",
                    "create it for that user, or change chats.console.socket");
        }
        if (!folder.equals(socket.getParent()) && !needsGroup) {
            return CheckLine.ok(name + ": no bot is listening yet");
        }
        if (!folder.equals(socket.getParent())) {
            return CheckLine.warn(
                    name + ": " + socket.getParent() + " does not exist. `serve` will create it, and only "
                            + System.getProperty("user.name") + "'s group will be able to use the console",
                    "run `quorate init --add-person LOGIN` for each colleague, or create it for a group that they are"
                            + " in: `install -d -m 0750 -g GROUP "
                            + socket.getParent() + "`");
        }
        return CheckLine.ok(name + ": "
                + (isListening(socket) ? "a bot is listening" : "no bot is listening yet")
                + "; open to the group " + readGroup(folder));
    }

    private static CheckLine checkSharedSocket(Path socket) {
        var name = "console " + socket + ": ";
        var own = Objects.requireNonNullElse(socket.getParent(), Path.of("/"));
        var folder = StoreCheck.nearestExistingPath(own);
        var cure = "change chats.console.shared-socket to a path in a new directory under /var/tmp";
        try {
            if (!Files.isWritable(folder)
                    || (folder.equals(own)
                            && (Files.isSymbolicLink(own)
                                    || !Collections.disjoint(
                                            Files.getPosixFilePermissions(own),
                                            Set.of(
                                                    PosixFilePermission.GROUP_WRITE,
                                                    PosixFilePermission.OTHERS_WRITE))))) {
                return CheckLine.fail(
                        name + folder + " is not a directory that only the bot's user can write to", cure);
            }
            for (var above = folder.toRealPath(); above != null; above = above.getParent()) {
                if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return CheckLine.warn(name + "other users cannot enter " + above, cure);
                }
            }
        } catch (IOException _) {
            return CheckLine.fail(name + "the mode of " + folder + " cannot be read", cure);
        }
        return CheckLine.ok(name + (isListening(socket) ? "a bot is listening" : "no bot is listening yet")
                + "; open to the logins under `people`");
    }

    private static String readGroup(Path folder) {
        try {
            var attributes = Files.readAttributes(folder, PosixFileAttributes.class);
            return attributes.group().getName();
        } catch (IOException e) {
            return "of " + folder;
        }
    }

    private static boolean isListening(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
