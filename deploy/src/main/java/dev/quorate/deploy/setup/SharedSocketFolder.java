package dev.quorate.deploy.setup;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds a place for `console.shared-socket`. Other users cannot enter a home directory, and opening it to them would
/// expose its files, so the socket gets a folder of its own.
public record SharedSocketFolder(Path parent) {

    /// Every user may create a folder there, and it outlasts a reboot.
    public static final SharedSocketFolder DEFAULT = new SharedSocketFolder(Path.of("/var/tmp"));

    private static final int MAX_TRIES = 100;
    private static final String PREFIX = "quorate-";
    private static final String SOCKET = "chat.sock";

    /// Returns the sockets in the folders that `create` has made, each with the name of its owner. Anybody can make
    /// such a folder, so only the owner tells whose bot it is.
    public SortedMap<Path, String> listSockets() {
        var sockets = new TreeMap<Path, String>();
        try (var folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (var folder : folders) {
                var socket = folder.resolve(SOCKET);
                if (!Files.isSymbolicLink(folder) && !Files.isSymbolicLink(socket) && Files.exists(socket)) {
                    sockets.put(
                            socket,
                            Files.getOwner(socket, LinkOption.NOFOLLOW_LINKS).getName());
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // The sockets that were found until then are still worth naming.
        }
        return sockets;
    }

    /// Creates a new folder that belongs to the owner of `botFile`, or of the nearest folder above it. Returns the
    /// socket's path in it.
    Path create(Path botFile) throws IOException {
        var existing = botFile.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.resolve("..").normalize();
        }
        var owner = Files.getOwner(existing);
        var name = PREFIX + owner.getName().replaceAll("[^\\w.-]", "_");
        for (var number = 1; ; number++) {
            try {
                var folder = Files.createDirectory(parent.resolve(number == 1 ? name : name + "-" + number));
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
                if (SetupWizard.isRoot()) {
                    Files.setOwner(folder, owner);
                }
                return folder.resolve(SOCKET);
            } catch (FileAlreadyExistsException e) {
                if (number == MAX_TRIES) {
                    throw e;
                }
            }
        }
    }
}
