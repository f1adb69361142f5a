package dev.quorate.deploy.yaml;

import dev.quorate.core.network.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;

/// A file that holds a secret. It is checked to exist, to be ours, and to be unreadable for group and others. Printing
/// it prints its path.
///
/// Credentials from systemd (below CREDENTIALS_DIRECTORY) skip the owner and mode checks. systemd protects them with
/// an access list, which looks like a group-readable mode. A file in a [KubeletVolume] belongs to root, so there the
/// pod's group may read it.
public record SecretFile(Path path) {
    /// The user of the package's service. Root may check a configuration whose secrets this user owns.
    public static final String SERVICE_USER = "quorate";

    private static final int GROUP_AND_OTHERS_READ = 0044;
    private static final int OTHERS_MODE_BITS = 0007;
    private static final int MAX_BYTES = 64 * 1024;
    private static final String POD_ADVICE = "; give the volume `defaultMode: 0440`, and the pod an `fsGroup`";

    /// Stands for a file with a mistake, until the configuration is refused.
    private static final Path NONE = Path.of("/dev/null");

    public static SecretFile of(YamlField field, String example) {
        return new SecretFile(field.readOrElse(() -> requirePrivate(field, requireReadable(field, example)), NONE));
    }

    /// Checks that a file that is not a secret exists and is readable.
    public static Path readableFile(YamlField field, String example) {
        return field.readOrElse(() -> requireReadable(field, example), NONE);
    }

    /// Returns the secret: the file's text without surrounding whitespace.
    public String read() throws IOException {
        return WholeFile.readText(path, MAX_BYTES).strip();
    }

    /// Converts the secret with `parser`. If that fails, the message names the file.
    public <T> T readAs(Function<String, T> parser) throws IOException {
        try {
            return parser.apply(read());
        } catch (WholeFile.NotTextException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("the secret " + path + " cannot be read, or is empty", e);
        }
    }

    private static Path requireReadable(YamlField field, String example) {
        var path = field.asPath(example);
        if (Files.notExists(path)) {
            throw field.error("there is no file " + path + "; create it or name another");
        }
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw field.error(path + " is not a file; name a file");
        }
        if (!Files.isReadable(path)) {
            throw field.error(path + " is not readable for " + currentUserName()
                    + (KubeletVolume.containsFile(path) ? POD_ADVICE : ownerAdvice()));
        }
        if (path.toFile().length() == 0) {
            throw field.error(path + " is empty; put the key or secret into it");
        }
        if (path.toFile().length() > MAX_BYTES) {
            throw field.error(path + " is larger than 64 KiB; name the right file");
        }
        return path;
    }

    private static Path requirePrivate(YamlField field, Path path) {
        if (isSystemdCredential(path)) {
            return path;
        }
        try {
            var mode = (int) Files.getAttribute(path, "unix:mode");
            if (KubeletVolume.containsFile(path)) {
                if ((mode & OTHERS_MODE_BITS) != 0) {
                    throw field.error("every user of the pod can read " + path + POD_ADVICE);
                }
                return path;
            }
            if ((mode & GROUP_AND_OTHERS_READ) != 0) {
                throw field.error("group or others can read " + path + "; run chmod 600 " + path);
            }
            if (!Objects.equals(Files.getAttribute(path, "unix:uid"), currentUid())
                    && !(currentUid().equals(0)
                            && Files.getOwner(path).getName().equals(SERVICE_USER))) {
                throw field.error(path + " belongs to " + Files.getOwner(path).getName() + ownerAdvice());
            }
            return path;
        } catch (IOException e) {
            throw field.error("owner and mode of " + path + " cannot be read; put it on a local file system");
        }
    }

    /// The user who checks the configuration may not be the bot's user. The secret must stay with the bot's user.
    private static String ownerAdvice() {
        return "; run this as the bot's user, or change the file's owner if the bot runs as " + currentUserName();
    }

    private static String currentUserName() {
        return System.getProperty("user.name");
    }

    static Object currentUid() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    }

    private static boolean isSystemdCredential(Path path) {
        var folder = System.getenv("CREDENTIALS_DIRECTORY");
        return folder != null && !folder.isEmpty() && path.startsWith(Path.of(folder));
    }
}
