package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The keys that one request has read from etcd's history. Its plan may expire or be aborted after a compaction, and
/// they are then the only copy. So they outlive the plan, as a second link to its [KeyFile], and serve the same request
/// again. The link's name is `REQUEST_REVISION_SHA256.kept`.
///
/// - `request`: a text that is equal for equal requests
public record KeptKeys(KeyFolder folder, String request) {

    static final String FILE_SUFFIX = ".kept";

    static final Duration LIFETIME = Duration.ofDays(1);

    private String namePrefix() {
        var digest = Sha256.newDigest();
        digest.update(request.getBytes(StandardCharsets.UTF_8));
        return Sha256.toHex(digest) + "_";
    }

    /// A later request finds fewer keys absent once some are back, so the larger copy stays.
    public void keep(DeletedKeys keys) throws IOException {
        var earlier = findFile();
        if (Files.size(Path.of(keys.copy().path()))
                > earlier.map(file -> file.toFile().length()).orElse(0L)) {
            var name = namePrefix() + keys.revision() + "_" + keys.copy().sha256() + FILE_SUFFIX;
            linkOrCopy(Path.of(keys.copy().path()), folder.path().resolve(name));
            if (earlier.isPresent()) {
                Files.delete(earlier.get());
            }
        }
    }

    /// Some shared file systems have no hard links.
    private static void linkOrCopy(Path file, Path second) throws IOException {
        try {
            Files.createLink(second, file);
        } catch (FileSystemException _) {
            Files.copy(file, second, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /// Opens the values that the earlier plan would have written, or those that it would have replaced.
    public Optional<PastKeys> open(Function<KeyFile.Change, Optional<KeyValueFields>> side) throws IOException {
        return findFile().map(path -> {
            var parts = path.getFileName().toString().split("[_.]", -1);
            return new PastKeys(
                    Long.parseLong(parts[1]),
                    Optional.empty(),
                    "my copy for an earlier request",
                    List.of(),
                    (selection, collector) -> {
                        try (var file = new KeyFile(path, parts[2])) {
                            file.toSource(_ -> true, side).scan(selection, collector);
                        }
                    });
        });
    }

    private Optional<Path> findFile() throws IOException {
        if (!Files.isDirectory(folder.path())) {
            return Optional.empty();
        }
        try (var files = Files.newDirectoryStream(folder.path(), namePrefix() + "[0-9]*_*" + FILE_SUFFIX)) {
            var found = files.iterator();
            return found.hasNext() ? Optional.of(found.next()) : Optional.empty();
        }
    }
}
