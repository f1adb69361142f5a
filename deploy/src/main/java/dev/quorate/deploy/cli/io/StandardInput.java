package dev.quorate.deploy.cli.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What is behind the standard input. `System.console()` cannot tell, because it also depends on the output.
public enum StandardInput {
    /// A terminal, or something that stands in for one.
    KEYBOARD,

    /// A file, a pipe or a socket.
    SCRIPT;

    /// These numbers come from inode(7) and open(2).
    private static final int TYPE_MASK = 0170000;

    private static final int TYPE_FIFO = 0010000;
    private static final int TYPE_DEVICE = 0020000;
    private static final String READ_WRITE_FLAGS = "flags:\\s+[0-7]*[26]";

    public static StandardInput ofThisProcess() {
        return of(Path.of("/proc/self"));
    }

    /// A FIFO that is also open for writing (`<>fifo`) never ends. Scripts use one to listen to a room.
    static StandardInput of(Path process) {
        try {
            var type = (int) Files.getAttribute(process.resolve("fd/0"), "unix:mode") & TYPE_MASK;
            var isEndless = type == TYPE_FIFO
                    && Files.readAllLines(process.resolve("fdinfo/0")).stream()
                            .anyMatch(line -> line.matches(READ_WRITE_FLAGS));
            return type == TYPE_DEVICE || isEndless ? KEYBOARD : SCRIPT;
        } catch (IOException _) {
            return KEYBOARD;
        }
    }
}
