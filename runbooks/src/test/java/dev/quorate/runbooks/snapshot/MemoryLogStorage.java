package dev.quorate.runbooks.snapshot;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeLogStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The off-site copies of a change log.
final class MemoryLogStorage implements ChangeLogStorage {
    final Map<String, byte[]> copies = new HashMap<>();
    final List<Path> uploads = new ArrayList<>();
    boolean refusesDeletions;
    boolean refusesCopies;

    /// Runs after each change of the copies.
    Runnable afterChange = () -> {};

    @Override
    public Map<String, Long> list(Cancellation cancel) {
        return copies.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> (long) one.getValue().length));
    }

    @Override
    public void put(Path file, Cancellation cancel) throws IOException {
        if (refusesCopies) {
            throw new IOException("the bucket is full");
        }
        copies.put(file.toFile().getName(), Files.readAllBytes(file));
        uploads.add(file);
        afterChange.run();
    }

    @Override
    public InputStream open(String fileName, Cancellation cancel) throws IOException {
        return new ByteArrayInputStream(
                Optional.ofNullable(copies.get(fileName)).orElseThrow(() -> new NoSuchFileException(fileName)));
    }

    @Override
    public void delete(String fileName, Cancellation cancel) throws IOException {
        if (refusesDeletions) {
            throw new IOException("the objects are locked");
        }
        copies.remove(fileName);
        afterChange.run();
    }
}
