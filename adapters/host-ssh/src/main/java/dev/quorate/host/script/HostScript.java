package dev.quorate.host.script;

import dev.quorate.core.file.ResourceText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All scripts that we run on a host, each in a resource file of its own. Their text is constant; anything that varies
/// between calls is passed as arguments or on stdin.
///
/// The folder `read` has everything that can run before an approval. The folder `change` has the actions, which only
/// `HostActionRunner` starts.
public enum HostScript {
    LOOK("read/look", "read/containers", "read/dependents", "read/unit-entries"),
    LOOK_AT_VOLUME("read/look-at-volume"),
    READ_HOOK("read/read-hook"),
    EXAMINE("read/examine", "read/unit-entries"),
    WARNINGS("read/warnings"),
    READ_CERTIFICATES("read/read-certificates", "read/links"),
    TRY("read/try", List.of("read/on-data", "read/restore-tool", "read/holders")),
    LOG_END("read/log-end"),
    DATABASE_END("read/database-end"),
    READ_AHEAD("read/read-ahead"),
    JOURNAL_REST("read/journal-rest"),
    FOLLOW("read/follow", "read/containers"),

    FENCE("change/fence", "read/containers"),
    LOCK("change/lock", "read/containers"),
    START("change/start", "read/containers", "change/unmask", "change/unlock"),
    START_DEPENDENTS("change/start-dependents"),
    RELOAD("change/reload", "change/unmask"),
    WRITE_DROP_IN("change/write-drop-in"),
    REMOVE_DROP_IN("change/remove-drop-in", "read/containers"),
    MOVE_MANIFEST("change/move-manifest"),
    MOUNT("change/mount"),
    CHANGE_OWNER("change/change-owner"),
    CHANGE_CERTIFICATES("change/change-certificates", "read/links", "change/take-aside"),
    LOCK_VOLUME("change/lock-volume"),
    RENAME_DATA("change/rename-data", "read/holders"),
    COPY_DATA("change/copy-data", "read/on-data", "read/holders", "change/take-turns"),
    COMMIT_LOG("change/commit-log", "read/on-data"),
    BACK_UP_DATA("change/back-up-data", "read/on-data"),
    WRITE_SETTINGS("change/write-settings"),
    ENABLE("change/enable", "read/containers", "change/unlock"),
    RECEIVE_SNAPSHOT("change/receive-snapshot", "read/on-data", "change/take-turns"),
    DISCARD_SNAPSHOT("change/discard-snapshot", "read/on-data", "change/take-turns"),
    RESTORE_DATA("change/restore-data", "read/on-data", "read/restore-tool", "change/take-turns"),
    /// This fragment runs before each action, never alone.
    READY("change/ready"),
    /// This fragment runs between an action and the observation after it, never alone.
    AFTER_ACT("change/after-act");

    private static final String CHANGE_FOLDER = "change/";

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
                        .map(name -> titleOf(name).replace('-', '_') + "() {\n" + loadResource(name + ".sh") + "}\n")
                        .collect(Collectors.joining())
                + loadResource(file + ".sh");
    }

    public String title() {
        return titleOf(file);
    }

    private static String titleOf(String file) {
        return file.substring(file.indexOf('/') + 1);
    }

    public String text() {
        return text;
    }

    /// Returns whether the script is an action, which starts only on our signal.
    public boolean changesHost() {
        return file.startsWith(CHANGE_FOLDER);
    }

    private static String loadResource(String name) {
        return ResourceText.read(HostScript.class, "/dev/quorate/host/" + name);
    }
}
