package dev.quorate.deploy.config;

import dev.quorate.core.network.WholeFile;
import dev.quorate.deploy.yaml.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Chooses the configuration when none is named: the machine's, or else the one in the working directory. Nobody has
/// vouched for the latter, so it must be the user's own.
///
/// - `onLocal`: is told when the local file is chosen
public record ConfigurationFinder(Path system, Path local, Consumer<Path> onLocal) {

    /// Returns the local file, unless the machine has a configuration.
    ///
    /// @throws ConfigException if another user could have written the local file
    public Optional<Path> findLocal() {
        return isBlank(system) ? findLocalFirst() : Optional.empty();
    }

    /// Returns the local file, even if the machine has a configuration.
    public Optional<Path> findLocalFirst() {
        if (!Files.exists(local)) {
            return Optional.empty();
        }
        WritePermissionCheck.checkUnnamed(local.toAbsolutePath());
        onLocal.accept(local);
        return Optional.of(local);
    }

    /// A file with only comments, like the package's, is no configuration yet.
    public static boolean isBlank(Path config) {
        try {
            return Files.notExists(config, LinkOption.NOFOLLOW_LINKS)
                    || (Files.isRegularFile(config)
                            && WholeFile.readText(config, ConfigurationFile.MAX_FILE_BYTES)
                                    .lines()
                                    .allMatch(line -> line.isBlank() || line.startsWith("#")));
        } catch (IOException _) {
            return false;
        }
    }
}
