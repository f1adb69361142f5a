package dev.quorate.host.ssh;

import dev.quorate.core.network.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.userauth.keyprovider.KeyPairWrapper;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/// Reads private keys. The files are read for each login, so they can change without a reload. Decrypting is slow on
/// purpose, so it is done again only after a change.
final class SshKeyLoader {
    private static final int MAX_FILE_BYTES = 64 * 1024;

    /// Group read access is left to the configuration, because systemd hands over credentials as group-readable.
    private static final Set<PosixFilePermission> UNSAFE_PERMISSIONS =
            Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private final Map<Path, CachedKey> keyCache = new HashMap<>();

    private record CachedKey(String text, Optional<String> passphrase, KeyProvider key) {
        @Override
        public String toString() {
            return "a private key";
        }
    }

    /// Returns the key without a certificate, even if one lies beside it. `client` only parses the file.
    synchronized KeyProvider read(Path file, Optional<Path> passphraseFile, SSHClient client)
            throws UnusableKeyException {
        var text = readSecretFile("the private key", file);
        // A passphrase may begin or end with a blank, so only the end of the line is dropped.
        var passphrase = passphraseFile.isEmpty()
                ? Optional.<String>empty()
                : Optional.of(
                        readSecretFile("the passphrase", passphraseFile.get()).replaceFirst("\\R+\\z", ""));
        var kept = keyCache.get(file);
        if (kept != null && kept.text().equals(text) && kept.passphrase().equals(passphrase)) {
            return kept.key();
        }
        try {
            var parsed = client.loadKeys(
                    text, null, PasswordUtils.createOneOff(passphrase.orElse("").toCharArray()));
            var key = new KeyPairWrapper(parsed.getPublic(), parsed.getPrivate());
            keyCache.put(file, new CachedKey(text, passphrase, key));
            return key;
        } catch (IOException | RuntimeException | NoClassDefFoundError e) {
            // sshj would need BouncyCastle for an encrypted key in one of the older formats.
            var why = "the private key " + file + " cannot be used";
            if (passphraseFile.isPresent()) {
                throw new UnusableKeyException(
                        why + " with the passphrase in " + passphraseFile.get(),
                        "Check the passphrase. The key must be in OpenSSH's format; `ssh-keygen -p -f " + file
                                + "` converts it.");
            }
            throw new UnusableKeyException(
                    why,
                    "It must be a private key in OpenSSH's format. If it has a passphrase, name a file with"
                            + " it in `passphrase-file`.");
        }
    }

    private static String readSecretFile(String what, Path file) throws UnusableKeyException {
        try {
            if (Files.getPosixFilePermissions(file).stream().anyMatch(UNSAFE_PERMISSIONS::contains)) {
                throw new UnusableKeyException(what + " " + file + " can be read by others", "Run: chmod 0600 " + file);
            }
            return WholeFile.readText(file, MAX_FILE_BYTES);
        } catch (WholeFile.NotTextException e) {
            throw new UnusableKeyException(what + " " + e.getMessage(), "Save it as UTF-8.");
        } catch (IOException e) {
            throw new UnusableKeyException(
                    what + " " + file + " cannot be read", "Put it there, mode 0600, owned by the bot's user.");
        }
    }
}
