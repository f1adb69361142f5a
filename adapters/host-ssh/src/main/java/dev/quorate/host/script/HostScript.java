package dev.quorate.host.script;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All scripts that we run on a host, each in a resource file of its own. Their text is constant; anything that varies
/// between calls is passed as arguments or on stdin.
public enum HostScript {
    LOOK("look", "containers", "dependents"),
    EXAMINE("examine"),
    FENCE("fence", "containers"),
    START("start", "unmask"),
    START_DEPENDENTS("start-dependents"),
    RELOAD("reload", "unmask"),
    WRITE_DROP_IN("write-drop-in"),
    REMOVE_DROP_IN("remove-drop-in", "containers"),
    MOVE_MANIFEST("move-manifest"),
    MOUNT("mount"),
    CHANGE_OWNER("change-owner"),
    CHANGE_CERTIFICATES("change-certificates"),
    READ_CERTIFICATES("read-certificates"),
    RENAME_DATA("rename-data", "holders"),
    COPY_DATA("copy-data", "on-data", "holders"),
    COMMIT_LOG("commit-log", "on-data"),
    BACK_UP_DATA("back-up-data", "on-data"),
    WRITE_SETTINGS("write-settings"),
    ENABLE("enable", "containers"),
    RECEIVE_SNAPSHOT("receive-snapshot", "on-data"),
    RESTORE_DATA("restore-data", "on-data", "restore-tool"),
    TRY("try", List.of("on-data", "restore-tool", "holders")),
    LOG_END("log-end"),
    DATABASE_END("database-end"),
    READ_AHEAD("read-ahead"),
    JOURNAL_REST("journal-rest"),
    FOLLOW("follow", "containers"),
    /// This fragment runs before each action, never alone.
    READY("ready"),
    /// This fragment runs between an action and the observation after it, never alone.
    AFTER_ACT("after-act");

    private final String file;
    private final String text;

    /// The scripts `before` run first, in the same shell.
    HostScript(String file, String... before) {
        this.file = file;
        this.text = Stream.of(before).map(name -> loadResource(name + ".sh")).collect(Collectors.joining())
                + loadResource(file + ".sh");
    }

    /// Each of `functions` becomes a shell function that the script may call, `on-data` as `on_data`.
    HostScript(String file, List<String> functions) {
        this.file = file;
        this.text = functions.stream()
                        .map(name -> name.replace('-', '_') + "() {\n" + loadResource(name + ".sh") + "}\n")
                        .collect(Collectors.joining())
                + loadResource(file + ".sh");
    }

    public String title() {
        return file;
    }

    public String text() {
        return text;
    }

    /// Returns whether the script is an action, which starts only on our signal.
    public boolean changesHost() {
        return switch (this) {
            case FENCE,
                    START,
                    START_DEPENDENTS,
                    RELOAD,
                    WRITE_DROP_IN,
                    REMOVE_DROP_IN,
                    MOVE_MANIFEST,
                    MOUNT,
                    CHANGE_OWNER,
                    CHANGE_CERTIFICATES,
                    RENAME_DATA,
                    COPY_DATA,
                    COMMIT_LOG,
                    BACK_UP_DATA,
                    WRITE_SETTINGS,
                    ENABLE,
                    RECEIVE_SNAPSHOT,
                    RESTORE_DATA -> true;
            case LOOK,
                    EXAMINE,
                    READ_CERTIFICATES,
                    TRY,
                    LOG_END,
                    DATABASE_END,
                    READ_AHEAD,
                    JOURNAL_REST,
                    FOLLOW,
                    READY,
                    AFTER_ACT -> false;
        };
    }

    private static String loadResource(String name) {
        try (var stream = HostScript.class.getResourceAsStream("/dev/quorate/host/" + name)) {
            if (stream == null) {
                throw new IllegalStateException("the script " + name + " is not in the jar");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the script " + name, e);
        }
    }
}
