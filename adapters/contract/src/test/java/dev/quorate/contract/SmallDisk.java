package dev.quorate.contract;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A directory with little space. As root it is a small file system; otherwise the script gets a file size limit.
public final class SmallDisk implements AutoCloseable {
    private static final int BLOCKS_OF_A_MIB = 2048;

    private final Path directory;
    private final int mebibytes;
    private final boolean mounted;

    public SmallDisk(Path directory, int mebibytes, String... options) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.mebibytes = mebibytes;
        this.mounted = isRoot();
        if (mounted) {
            run("mount", "-t", "tmpfs", "-o", String.join(",", withSize(options)), "tmpfs", directory.toString());
        }
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /// Returns the script line, limited so that it cannot write more than the available space.
    public String limits(String line) {
        return mounted ? line : "ulimit -f " + mebibytes * BLOCKS_OF_A_MIB + "; " + line;
    }

    @Override
    public void close() throws IOException {
        if (mounted) {
            run("umount", directory.toString());
        }
    }

    private String[] withSize(String... options) {
        var all = new String[options.length + 1];
        all[0] = "size=" + mebibytes + "m";
        System.arraycopy(options, 0, all, 1, options.length);
        return all;
    }

    private static void run(String... words) throws IOException {
        var process = new ProcessBuilder(words).redirectErrorStream(true).start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", words) + ": " + said);
        }
    }
}
