package dev.quorate.snapshot;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A folder, usually on another disk. `root` is never created: if it is missing, that disk may not be mounted.
public record FolderFileStorage(Path root, String cluster) implements FileStorage {
    private static final long SPACE_CHECK_BYTES = 8L << 20;

    @Override
    public String name() {
        return folder().toString();
    }

    private Path folder() {
        return root.resolve(cluster);
    }

    /// `check` often runs as root, and a folder that root made would lock the bot out.
    @Override
    public FileStorage forAccessTest() {
        return Files.isDirectory(folder()) ? this : new FolderFileStorage(root, "");
    }

    @Override
    public Session openSession(Cancellation cancellation) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("there is no folder " + root + ". Mount or create it");
        }
        return new Session() {
            @Override
            public List<Entry> listEntries() throws IOException {
                if (Files.notExists(folder())) {
                    return List.of();
                }
                try (var files = Files.newDirectoryStream(folder())) {
                    var entries = new ArrayList<Entry>();
                    for (var file : files) {
                        cancellation.throwIfCanceled();
                        readEntry(file).ifPresent(entries::add);
                    }
                    return entries;
                } catch (DirectoryIteratorException e) {
                    throw new IOException("listing its files failed", e);
                }
            }

            @Override
            public InputStream read(String name) throws IOException {
                return Files.newInputStream(folder().resolve(name));
            }

            @Override
            public Upload write(String name) throws IOException {
                var existing = Stream.of(folder(), folder().getParent())
                        .filter(Files::isDirectory)
                        .findFirst();
                if (!Files.isWritable(existing.orElse(root))) {
                    throw new IOException(
                            "the user " + System.getProperty("user.name") + " cannot write there. Check the"
                                    + " owner, and give the service `ReadWritePaths=" + root + "`");
                }
                Files.createDirectories(folder());
                // What a crash left may be of a snapshot that is never copied again.
                for (var left : listNames()) {
                    if (left.endsWith(EncryptedStorage.COPY_SUFFIX + PrivateFiles.PARTIAL_SUFFIX)
                            && !name.startsWith(".")
                            && !left.startsWith(".")) {
                        delete(left);
                    }
                }
                return new FileUpload(folder().resolve(name));
            }

            @Override
            public void delete(String name) throws IOException {
                Files.deleteIfExists(folder().resolve(name));
            }
        };
    }

    private static Optional<Entry> readEntry(Path file) throws IOException {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            var version = attributes.lastModifiedTime().toString();
            return Optional.of(new Entry(file.getFileName().toString(), attributes.size(), version));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private final class FileUpload implements Upload {
        private final Path target;
        private final Path partialFile;
        private final FileChannel file;
        private long nextSpaceCheck;

        FileUpload(Path target) throws IOException {
            this.target = target;
            partialFile = target.resolveSibling(target.getFileName() + PrivateFiles.PARTIAL_SUFFIX);
            Files.deleteIfExists(partialFile);
            file = FileChannel.open(partialFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        }

        @Override
        public void add(byte[] bytes, int offset, int length) throws IOException {
            if (file.position() >= nextSpaceCheck) {
                nextSpaceCheck = file.position() + SPACE_CHECK_BYTES;
                requireSpace();
                // Otherwise the last sync would have gigabytes to write, and pass for a hang.
                file.force(false);
            }
            var left = ByteBuffer.wrap(bytes, offset, length);
            while (left.hasRemaining()) {
                file.write(left);
            }
        }

        /// The folder may be on the disk of the bot's record after all. Some network file systems report no size.
        private void requireSpace() throws IOException {
            var disk = folder().toFile();
            var space = new Disk.Space(name(), disk.getUsableSpace(), disk.getTotalSpace());
            if (space.totalBytes() > 0 && space.freeBytes() - SPACE_CHECK_BYTES < space.neededBytes()) {
                throw new IOException(
                        "only " + space.describeFree() + ", and I leave " + space.describeNeeded() + " free");
            }
        }

        @Override
        public void commit() throws IOException {
            file.force(true);
            PrivateFiles.rename(partialFile, target);
        }

        @Override
        public void close() throws IOException {
            file.close();
            Files.deleteIfExists(partialFile);
        }
    }
}
