package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ShellWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a host's commands as they are typed on another machine, where two shells read them.
public final class HostShell {

    private static final Pattern PLAIN_WORDS = Pattern.compile("[\\w@=:,./+ -]*");

    private HostShell() {}

    /// Returns one line. `command` is what the host's shell is to read, and has no operator such as `&&`.
    public static String sudo(Address host, String command) {
        return "ssh " + host + " sudo " + (isPlain(command) ? command : ShellWords.quoteAlways(command));
    }

    /// Returns a line for each command, or one here-document if any has shell syntax. That stops at the first error.
    public static List<String> asRoot(Address host, List<String> commands) {
        return commands.stream().allMatch(HostShell::isPlain)
                ? commands.stream().map(command -> sudo(host, command)).toList()
                : List.of(withInput(host, "sh -e", String.join("\n", commands) + "\n"));
    }

    public static List<String> asRoot(Address host, String... commands) {
        return asRoot(host, List.of(commands));
    }

    /// `lines` end with a line break.
    public static String withInput(Address host, String command, String lines) {
        return sudo(host, command) + " <<'END'\n" + lines + "END";
    }

    /// Returns a command with each argument as one word. `start` is left as it is.
    public static String command(String start, String... arguments) {
        return Stream.of(arguments)
                .map(word -> " " + ShellWords.quote(word))
                .collect(Collectors.joining("", start, ""));
    }

    /// Returns the words that run etcdctl or etcdutl, which is a program on the host or `ENGINE:IMAGE#TOOL`.
    ///
    /// - `paths`: what a container sees of the host. It works in the first
    /// - `isClient`: whether a container gets the host's network, and its variables from the standard input
    public static String tool(String program, List<String> paths, boolean isClient) {
        var parts = program.replaceFirst(":", "#").split("#", -1);
        if (parts.length < 3) {
            return command("env ETCDCTL_API=3", program);
        }
        var isCtr = parts[0].equals("ctr");
        var mounts = paths.stream()
                .map(path -> isCtr
                        ? command(" --mount", "type=bind,src=" + path + ",dst=" + path + ",options=rbind:rw")
                        : command(" -v", path + ":" + path))
                .collect(Collectors.joining());
        var options = (isClient ? " --env-file /dev/stdin" : "") + mounts;
        if (isCtr) {
            var run = "ctr -n k8s.io run --rm --cpu-shares 0" + (isClient ? " --net-host" : "") + options;
            return command(run + " --cwd", paths.getFirst(), parts[1]) + " quorate-$$ " + parts[2];
        }
        var run = parts[0] + " run --rm --security-opt=label=disable --network=" + (isClient ? "host" : "none");
        return command(run + options + " -w", paths.getFirst(), "--entrypoint=" + parts[2], parts[1]);
    }

    private static boolean isPlain(String command) {
        return PLAIN_WORDS.matcher(command.replace(" ! ", " ")).matches();
    }
}
