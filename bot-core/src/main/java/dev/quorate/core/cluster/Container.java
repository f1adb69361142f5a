package dev.quorate.core.cluster;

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
/// - `mounts`: for a path inside, the one on the host; empty where that is not known
/// - `unread`: files of variables that could not be read
/// - `template`: a pod's manifest without the probes that kill, and with `COMMAND` in quotes for its command
public record Container(
        String engine,
        String image,
        List<String> command,
        SortedMap<String, String> environment,
        SortedMap<String, String> mounts,
        List<String> unread,
        String template) {
    public static final String KUBELET = "kubelet.service";
    public static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    /// Where the manifest lies while nothing is to start it.
    public static final String PARKED = "/etc/kubernetes/etcd.yaml";

    public static final String COMMAND = "QUORATE_COMMAND";

    /// A pod outlives its kubelet. This spares the etcd of an application, which has a network of its own.
    public static final String END_POD = "pkill -x etcd --ns 1 --nslist net";

    private static final Pattern TAG = Pattern.compile(":v?(\\d+\\.\\d+\\.\\d+)[^/]*$");

    public Container {
        command = List.copyOf(command);
        environment = new TreeMap<>(environment);
        mounts = new TreeMap<>(mounts);
        unread = List.copyOf(unread);
    }

    /// kubelet is the unit of a static pod: it is what a plan stops, masks and starts.
    public static boolean isKubelet(String unit) {
        return unit.equals(KUBELET);
    }

    public boolean isPod() {
        return engine.equals("kubelet");
    }

    /// As the image's tag says.
    public Optional<Version> version() {
        return TAG.matcher(image).results().findFirst().flatMap(tag -> Version.parse(tag.group(1)));
    }

    /// Translates the path by the innermost mount. Empty for a path that only the container has.
    public Optional<String> onHost(String inside) {
        return mounts.entrySet().stream()
                .filter(mount -> (tidy(inside) + "/").startsWith(tidy(mount.getKey()) + "/"))
                .max(Comparator.comparingInt(mount -> mount.getKey().length()))
                .filter(mount -> mount.getValue().startsWith("/"))
                .map(mount -> tidy(mount.getValue())
                        + tidy(inside).substring(tidy(mount.getKey()).length()));
    }

    static String tidy(String path) {
        return path.replaceAll("/+", "/").replaceFirst("/$", "");
    }
}
