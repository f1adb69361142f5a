package dev.quorate.deploy.yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/// Recognizes a Secret or a ConfigMap as Kubernetes mounts it, where nobody can run `chmod` or `chown`. Kubelet writes
/// the files to a folder such as `..2026_11_22_03_00_00.123`, and points the link `..data` at it. Each name links
/// through `..data`, so that an update replaces all files at once.
public final class KubeletVolume {
    private static final String DATA_LINK = "..data";

    private KubeletVolume() {}

    /// Whether the file really lies in the current folder of such a volume.
    static boolean containsFile(Path file) {
        try {
            for (var folder = file.toRealPath().getParent(); folder != null; folder = folder.getParent()) {
                var link = folder.resolveSibling(DATA_LINK);
                if (isKubeletLink(link) && Files.isSameFile(link, folder)) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether this is such a volume and cannot be written. A ConfigMap has mode 0777, but is mounted read-only.
    public static boolean isReadOnly(Path folder) throws IOException {
        return isKubeletLink(folder.resolve(DATA_LINK)) && !Files.isWritable(folder);
    }

    /// Another user's link proves nothing. A kubelet without root has the bot's own user.
    private static boolean isKubeletLink(Path link) throws IOException {
        if (!Files.isSymbolicLink(link)) {
            return false;
        }
        var owner = Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        return Objects.equals(owner, 0) || Objects.equals(owner, SecretFile.currentUid());
    }
}
