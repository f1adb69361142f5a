package dev.quorate.core.cluster.hosts;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.versions.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The container in which etcd runs.
///
/// - `engine`: docker, podman, or kubelet for a static pod
/// - `command`, `environment`: what etcd gets, apart from what the image itself sets
/// - `mounts`: maps a container path to its host path, which is empty if unknown
/// - `unread`: environment files that could not be read
/// - `template`: a pod's manifest without the probes that kill it, and with a quoted `COMMAND` as its command
/// - `rivals`: the other files in kubelet's folder that would start an etcd in the place of this pod
@Copyable
public record Container(
        String engine,
        String image,
        List<String> command,
        SortedMap<String, String> environment,
        SortedMap<String, String> mounts,
        List<String> unread,
        String template,
        List<Rival> rivals)
        implements ContainerBuilder.With {
    public static final String KUBELET = "kubelet.service";
    public static final String MANIFESTS = "/etc/kubernetes/manifests";
    public static final String MANIFEST = MANIFESTS + "/etcd.yaml";

    /// The folder above kubelet's, where nothing starts a manifest.
    public static final String ASIDE = "/etc/kubernetes";

    /// Where the manifest is kept while the pod must not start.
    public static final String PARKED = ASIDE + "/etcd.yaml";

    /// The sub-state of a pod whose kubelet runs without its manifest.
    public static final String NO_MANIFEST = "no-manifest";

    public static final String COMMAND = "QUORATE_COMMAND";

    /// Ends the pod, which outlives its kubelet. Spares an application's etcd, which has its own network namespace.
    public static final String END_POD = "pkill -x etcd --ns 1 --nslist net";

    private static final Pattern VERSION_TAG = Pattern.compile(":v?(\\d+\\.\\d+\\.\\d+)[^/]*$");

    public Container {
        command = List.copyOf(command);
        environment = new TreeMap<>(environment);
        mounts = new TreeMap<>(mounts);
        unread = List.copyOf(unread);
        rivals = List.copyOf(rivals);
    }

    /// A manifest of the same pod, or of another etcd on its data or ports. kubelet reads every file whose name begins
    /// with no dot, and of two for one pod either may win.
    ///
    /// - `sameData`: whether it names the data directory that the pod's own manifest names
    public record Rival(String path, boolean sameData) {
        public String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }

        /// Whether a step can name it: its name is text, and leaves room for a suffix.
        public boolean canBeMoved() {
            return name().matches("[^\\p{C}\\x{fffd}]{1,200}");
        }
    }

    /// kubelet is the unit of a static pod: it is what a plan stops, masks and starts. Changing the manifest would
    /// not stop etcd, because kubelet ignores a changed manifest until it can reach the API server.
    public static boolean isKubelet(String unit) {
        return unit.equals(KUBELET);
    }

    /// Returns the program that finds and runs the image. For kubelet, that is containerd's.
    public String tool() {
        return engine.equals("kubelet") ? "ctr" : engine;
    }

    /// Returns the version in the image's tag.
    public Optional<Version> version() {
        return VERSION_TAG.matcher(image).results().findFirst().flatMap(tag -> Version.parse(tag.group(1)));
    }

    /// Translates the path by the innermost mount. Empty for a path that only the container has.
    public Optional<String> onHost(String inside) {
        var path = normalizePath(inside);
        return mounts.entrySet().stream()
                .filter(mount -> (path + "/").startsWith(normalizePath(mount.getKey()) + "/"))
                .max(Comparator.comparingInt(mount -> mount.getKey().length()))
                .filter(mount -> mount.getValue().startsWith("/"))
                .map(mount -> normalizePath(mount.getValue())
                        + path.substring(normalizePath(mount.getKey()).length()));
    }

    public static String normalizePath(String path) {
        return path.replaceAll("/+", "/").replaceFirst("/$", "");
    }
}
