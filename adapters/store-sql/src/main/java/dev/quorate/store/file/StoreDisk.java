package dev.quorate.store.file;

import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A directory's file system, as the kernel reports it. Space reserved for root does not count as free.
public record StoreDisk(Path directory) implements Disk {
    @Override
    public Space space() {
        try {
            var store = Files.getFileStore(directory);
            return new Space(directory.toString(), store.getUsableSpace(), store.getTotalSpace());
        } catch (IOException e) {
            throw new StoreException("The free space in " + directory + " cannot be determined; check it with df", e);
        }
    }
}
