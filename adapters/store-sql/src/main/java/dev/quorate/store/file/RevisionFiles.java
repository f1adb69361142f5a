package dev.quorate.store.file;

import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.RevisionStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file of one line for each cluster: its id, revision, index and when that was seen. A second one keeps
/// the highest revision once a lower one has replaced it, a third the mark of its history, and a fourth its members.
public final class RevisionFiles implements RevisionStore {
    private static final Logger LOG = LoggerFactory.getLogger(RevisionFiles.class);
    private static final Pattern LINE_FORMAT =
            Pattern.compile("([0-9a-f]{1,16}) (\\d{1,18}) (\\d{1,18}) (\\d{1,15})\n");

    private final Path folder;

    /// What a full disk did not take. A loss of data must still show while this process lives.
    private final Map<Path, String> unwritten = new ConcurrentHashMap<>();

    private RevisionFiles(Path folder) {
        this.folder = folder;
    }

    /// Uses a subfolder of the bot's own folder.
    public static RevisionFiles inFolder(Path own) {
        return new RevisionFiles(own.resolve("seen"));
    }

    @Override
    public Optional<Sighting> last(ClusterName cluster) {
        return read(latestFile(cluster));
    }

    @Override
    public Optional<Sighting> highest(ClusterName cluster) {
        return Stream.of(latestFile(cluster), highestFile(cluster))
                .flatMap(file -> read(file).stream())
                .max(Comparator.comparingLong(Sighting::revision));
    }

    @Override
    public void save(ClusterName cluster, Sighting seen) {
        highest(cluster)
                .filter(most -> most.revision() > seen.revision()
                        && !read(highestFile(cluster)).equals(Optional.of(most)))
                .ifPresent(most -> write(cluster, highestFile(cluster), formatLine(most)));
        write(cluster, latestFile(cluster), formatLine(seen));
    }

    @Override
    public Optional<String> mark(ClusterName cluster) {
        return readText(markFile(cluster));
    }

    @Override
    public void saveMark(ClusterName cluster, String text) {
        write(cluster, markFile(cluster), text);
    }

    @Override
    public Optional<String> members(ClusterName cluster) {
        return readText(membersFile(cluster));
    }

    @Override
    public void saveMembers(ClusterName cluster, String text) {
        write(cluster, membersFile(cluster), text);
    }

    private Optional<Sighting> read(Path file) {
        return readText(file).flatMap(RevisionFiles::parseLine);
    }

    private Optional<String> readText(Path file) {
        return Optional.ofNullable(unwritten.get(file)).or(() -> readFile(file));
    }

    private static Optional<String> readFile(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            LOG.warn("{} cannot be read", file, e);
            return Optional.empty();
        }
    }

    /// Replaces the file atomically, even across a power cut.
    private void write(ClusterName cluster, Path file, String text) {
        try {
            PrivateFiles.createFolder(folder);
            PrivateFiles.replace(file, text.getBytes(StandardCharsets.US_ASCII));
            unwritten.remove(file);
        } catch (IOException e) {
            if (unwritten.put(file, text) == null) {
                LOG.warn("cannot save what I have seen of {} in {}", cluster, file, e);
            }
        }
    }

    private Path latestFile(ClusterName cluster) {
        return folder.resolve(cluster + ".txt");
    }

    private Path markFile(ClusterName cluster) {
        return folder.resolve(cluster + ".mark");
    }

    private Path membersFile(ClusterName cluster) {
        return folder.resolve(cluster + ".members");
    }

    private Path highestFile(ClusterName cluster) {
        return folder.resolve(cluster + ".highest");
    }

    private static String formatLine(Sighting seen) {
        return seen.cluster().hex() + " " + seen.revision() + " " + seen.index() + " "
                + seen.at().toEpochMilli() + "\n";
    }

    private static Optional<Sighting> parseLine(String line) {
        var found = LINE_FORMAT.matcher(line);
        if (!found.matches()) {
            return Optional.empty();
        }
        var cluster = new ClusterId(Long.parseUnsignedLong(found.group(1), 16));
        var at = Instant.ofEpochMilli(Long.parseLong(found.group(4)));
        return Optional.of(new Sighting(cluster, Long.parseLong(found.group(2)), Long.parseLong(found.group(3)), at));
    }
}
