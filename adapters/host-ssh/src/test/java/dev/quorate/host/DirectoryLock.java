package dev.quorate.host;

import java.io.IOException;
import java.nio.file.Path;

/// Locks a directory, as another of our scripts does while it works there.
public final class DirectoryLock implements AutoCloseable {
    private final Process process;

    public DirectoryLock(Path directory) throws IOException {
        process = new ProcessBuilder("sh", "-c", "exec 9< \"$0\"; flock 9; echo locked; read end", directory.toString())
                .start();
        if (process.inputReader().readLine() == null) {
            throw new IOException("could not lock " + directory);
        }
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
