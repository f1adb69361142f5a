package dev.quorate.store.file;

import com.google.common.io.MoreFiles;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A folder with one file per flood of lines, accessible only to our user.
///
/// - `most`: the maximum size of one file, in bytes
public record SpoolFolder(Path folder, Disk disk, long most) implements HostOutputSpool {
    /// A GiB holds about seven million etcd log lines, more than anybody reads for one step.
    public static final long MAX_FILE_BYTES = 1L << 30;

    public static final long MAX_FOLDER_BYTES = 2 * MAX_FILE_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(SpoolFolder.class);
    private static final Duration RETENTION = Duration.ofDays(30);
    private static final int MAX_FILES_PER_RUN = 1_000;

    /// File names are read back from the record, and must not point outside the folder.
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9-]{1,100}\\.log");

    /// Uses a subfolder of the bot's own folder.
    public static SpoolFolder inFolder(Path own, Disk disk) {
        return new SpoolFolder(own.resolve("host-logs"), disk, MAX_FILE_BYTES);
    }

    @Override
    public OutputFile create(RunId run) {
        try {
            PrivateFiles.createFolder(folder);
            return SpoolFile.open(createNextFile(run), disk, most);
        } catch (IOException e) {
            LOG.error("cannot save the host output that exceeds the audit record's limit in {}", folder, e);
            return NONE.create(run);
        }
    }

    private Path createNextFile(RunId run) throws IOException {
        for (var flood = 1; flood <= MAX_FILES_PER_RUN; flood++) {
            var file = folder.resolve(String.format(Locale.ROOT, "%s-%d.log", run, flood));
            if (PrivateFiles.createIfMissing(file)) {
                return file;
            }
        }
        throw new IOException("run " + run + " has too many files");
    }

    /// Deletes the files whose last line is over a month old, and the oldest of those that exceed `maxBytes` together.
    public void deleteExpired(Instant now, long maxBytes) {
        var files =
                Objects.requireNonNullElse(folder.toFile().listFiles((_, name) -> name.endsWith(".log")), new File[0]);
        var modified = Stream.of(files).collect(Collectors.toMap(file -> file, File::lastModified));
        var total = 0L;
        for (var file : modified.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .toList()
                .reversed()) {
            total += file.getKey().length();
            var isOld = Instant.ofEpochMilli(file.getValue()).isBefore(now.minus(RETENTION));
            if ((isOld || total > maxBytes) && !file.getKey().delete()) {
                LOG.warn("the file {} cannot be deleted", file.getKey());
            }
        }
    }

    @Override
    public Optional<InputStream> open(Slice slice) {
        if (!FILE_NAME.matcher(slice.file()).matches()) {
            return Optional.empty();
        }
        var file = folder.resolve(slice.file());
        try {
            return Files.isRegularFile(file) && Files.size(file) >= slice.end()
                    ? Optional.of(MoreFiles.asByteSource(file)
                            .slice(slice.begin(), slice.length())
                            .openBufferedStream())
                    : Optional.empty();
        } catch (IOException e) {
            LOG.warn("the file {} cannot be read", file, e);
            return Optional.empty();
        }
    }
}
