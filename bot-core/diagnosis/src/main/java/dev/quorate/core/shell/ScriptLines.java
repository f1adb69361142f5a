package dev.quorate.core.shell;

import dev.quorate.core.file.ResourceText;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The parts of a [PlanScript] while it is written. Every command is one simple command, because it becomes the
/// arguments of `run` or `await`.
public final class ScriptLines {
    static final String SNAPSHOT = "\"$snapshot\"";

    final Set<String> definitions = new LinkedHashSet<>();
    final Set<String> conditions = new LinkedHashSet<>();
    final Set<String> preflight = new LinkedHashSet<>();

    /// The lines of the step that is being written.
    final List<String> step = new ArrayList<>();

    ScriptLines() {}

    /// Adds text that runs at each paste, before the preflight checks. It must change nothing.
    public void define(String text) {
        definitions.add(text);
    }

    /// Adds the functions in this file of the package's resources.
    public void include(String file) {
        define(read(file));
    }

    static String read(String file) {
        return ResourceText.read(ScriptLines.class, file).replaceFirst("# shellcheck .*\n", "");
    }

    /// Adds a command that must succeed before anything changes.
    public void requireFirst(String command) {
        preflight.add("run " + command);
    }

    /// Like `requireFirst`, but a second paste repeats it.
    void requireAlways(String command) {
        conditions.add(command);
    }

    /// Makes the script look for a file of the bot, also in the current directory. Returns the word for its path.
    public String findFile(String path) {
        requireAlways("snapshot=" + ShellWords.quote(path) + "; [ -r \"$snapshot\" ] || snapshot=./${snapshot##*/}");
        requireAlways("[ -r \"$snapshot\" ] || fail \"Copy $snapshot from the machine of the bot to here.\"");
        return SNAPSHOT;
    }

    public void run(String command) {
        step.add("run " + command);
    }

    /// Adds a condition for the next command. A second paste that continues there tries it again.
    void check(String command) {
        step.add("check " + command);
    }

    /// Adds a command that only reads, and is repeated until it succeeds.
    public void await(String command) {
        step.add("await " + command);
    }
}
