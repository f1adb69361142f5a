package dev.quorate.core.backup;

import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a cluster's rooms once that something is wrong with its snapshots, and once that it is well again.
final class Told {
    private static final Logger LOG = LoggerFactory.getLogger(Told.class);

    enum Kind {
        MISSED,
        DAMAGED,
        DRILL,
        COPY,
        FOLDER
    }

    private final SnapshotFolder folder;
    private final Consumer<String> rooms;
    private final Set<String> told;

    Told(SnapshotFolder folder, Consumer<String> rooms) {
        this.folder = folder;
        this.rooms = rooms;
        told = new TreeSet<>(folder.told());
    }

    void raise(Kind kind, String text) {
        raise(kind.name(), text);
    }

    /// For a trouble that has no end, such as a file that stays broken.
    void raise(String key, String text) {
        if (!told.contains(key)) {
            say(text);
            told.add(key);
            keep();
        }
    }

    void clear(Kind kind, String text) {
        if (told.contains(kind.name())) {
            say(text);
            told.remove(kind.name());
            keep();
        }
    }

    void say(String text) {
        LOG.warn("{}", text.replace('\n', ' '));
        rooms.accept(text);
    }

    private void keep() {
        try {
            folder.told(told);
        } catch (IOException e) {
            LOG.warn("a restart will repeat what I said of {}", folder.path(), e);
        }
    }
}
