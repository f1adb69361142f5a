package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What keeps etcd from starting on a host until a plan starts it: a drop-in with a condition that is never met.
///
/// Unlike a mask, it outlives a boot, `enable` and `unmask`. The unit still shows its settings, and a unit that
/// requires etcd can still start. It lies in `system.control`, because Puppet purges the drop-ins of a unit that it
/// manages.
///
/// kubelet has to run for the node's other pods, so its drop-in only explains. The manifest is moved aside, and a
/// directory takes its name, which no playbook replaces with a file.
public record StartLock(Address host, String unit, Reason reason) {
    public static final String FILE_NAME = "zz-locked-by-quorate.conf";

    private static final String PARENT = "/etc/systemd/system.control";
    private static final String REMOVE_DIRECTORY = "rmdir " + Container.MANIFEST;
    private static final String UNPARK_MANIFEST = "mv -nT " + Container.PARKED + " " + Container.MANIFEST;

    public enum Reason {
        /// The host has no member any more.
        RETIRED,
        /// Somebody has asked for `stop member`.
        REQUESTED,
        /// A start is not known to be safe.
        UNSAFE
    }

    public static String path(String unit) {
        return directory(unit) + "/" + FILE_NAME;
    }

    public static String directory(String unit) {
        return PARENT + "/" + unit + ".d";
    }

    public static boolean isLockFile(String path) {
        return path.startsWith(PARENT + "/") && path.endsWith(".d/" + FILE_NAME);
    }

    /// Returns the text of the drop-in.
    public String dropIn() {
        return String.join("\n", lines()) + "\n";
    }

    /// Returns the commands that set the lock on a stopped etcd. The unit may be a shell variable, such as `$UNIT`.
    public List<String> commands() {
        var commands = new ArrayList<String>();
        if (Container.isKubelet(unit)) {
            commands.add(UnitCommands.PARK_MANIFEST);
            commands.add("mkdir -p " + Container.MANIFEST);
        }
        commands.add("mkdir -p " + directory(unit));
        commands.add(lines().stream()
                .map(this::quote)
                .collect(Collectors.joining(" ", "printf '%s\\n' ", " >" + path(unit))));
        commands.add(UnitCommands.RELOAD);
        return commands;
    }

    /// Returns the commands that lift the lock. They start no unit, but a running kubelet then starts the pod.
    public static List<String> liftCommands(String unit) {
        return liftCommands(unit, REMOVE_DIRECTORY, UNPARK_MANIFEST);
    }

    /// Like `liftCommands`, for a host that may have no lock. Each command succeeds there too.
    public static List<String> liftCommandsIfLocked(String unit) {
        return liftCommands(
                unit,
                "{ test ! -d " + Container.MANIFEST + " || " + REMOVE_DIRECTORY + "; }",
                "{ test -e " + Container.MANIFEST + " || " + UNPARK_MANIFEST + "; }");
    }

    private static List<String> liftCommands(String unit, String... forPod) {
        var commands = new ArrayList<>(List.of("rm -f " + path(unit), UnitCommands.RELOAD));
        if (Container.isKubelet(unit)) {
            commands.addAll(List.of(forPod));
        }
        return commands;
    }

    /// Only a variable stands in double quotes, because an interactive shell would expand a `!` there.
    private String quote(String line) {
        var word = ShellWords.quoteAlways(line);
        return unit.startsWith("$") ? ShellWords.replaceByVariable(word, unit, unit) : word;
    }

    /// `systemctl status` begins with the description.
    private List<String> lines() {
        var why = "etcd is locked by Quorate, because " + describeReason() + ". To lift the lock, ask Quorate to "
                + nextCommand().typed() + ". By hand: delete " + FILE_NAME + " and run " + UnitCommands.RELOAD;
        return Container.isKubelet(unit)
                ? List.of(
                        "[Unit]",
                        "Description=kubelet. " + why + ", then replace the directory " + Container.MANIFEST + " with "
                                + Container.PARKED)
                : List.of("[Unit]", "Description=" + why, "ConditionPathExists=!" + path(unit));
    }

    private String describeReason() {
        return switch (reason) {
            case RETIRED -> "this host has left the cluster";
            case REQUESTED -> "somebody asked to keep it stopped";
            case UNSAFE -> "a start could lose data";
        };
    }

    /// Returns what to ask for when etcd is to run there again.
    public BotCommand nextCommand() {
        return switch (reason) {
            case RETIRED -> BotCommand.add("NAME", host);
            case REQUESTED -> BotCommand.start(host);
            case UNSAFE -> BotCommand.diagnose(host);
        };
    }
}
