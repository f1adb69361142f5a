package dev.quorate.deploy.setup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Finds a place for `console.shared-socket`. Other users cannot enter a home directory, and opening it to them would
/// expose its files, so the socket gets a folder of its own.
record SharedSocketFolder(Path parent) {

    /// Every user may create a folder there, and it outlasts a reboot.
    static final SharedSocketFolder DEFAULT = new SharedSocketFolder(Path.of("/var/tmp"));

    private static final int MAX_TRIES = 100;

    /// Creates a new folder that belongs to the owner of `botFile`, or of the nearest folder above it. Returns the
    /// socket's path in it.
    Path create(Path botFile) throws IOException {
        var existing = botFile.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.resolve("..").normalize();
        }
        var owner = Files.getOwner(existing);
        var name = "quorate-" + owner.getName().replaceAll("[^\\w.-]", "_");
        for (var number = 1; ; number++) {
            try {
                var folder = Files.createDirectory(parent.resolve(number == 1 ? name : name + "-" + number));
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
                if (SetupWizard.isRoot()) {
                    Files.setOwner(folder, owner);
                }
                return folder.resolve("chat.sock");
            } catch (FileAlreadyExistsException e) {
                if (number == MAX_TRIES) {
                    throw e;
                }
            }
        }
    }
}
