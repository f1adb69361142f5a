package dev.quorate.core.cluster.pods;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.SettingNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// How a pod of a StatefulSet starts etcd. Texts are without secrets.
///
/// - `container`: the name of etcd's container
/// - `command`: its `command` and then its `args`, with `$(NAME)` expanded as kubelet does
/// - `environment`: its variables, also `HOSTNAME`. The value is empty for a secret, and for one that was not read
/// - `memoryLimit`: as written, such as `512Mi`
/// - `liveness`: how long etcd may fail its liveness probe before kubelet kills it; empty without that probe
/// - `preStop`: the command of that hook; none if there is no such command
/// - `dataVolume`: the volume on which the data directory lies; empty if it lies on none, or is not known
/// - `mounts`: all that the container mounts, also that volume
/// - `storage`: what its volumes mean for the next pod. [PodFacts#storage()] adds the state of the claim
@Copyable
public record PodTemplate(
        String container,
        String image,
        List<String> command,
        SortedMap<String, String> environment,
        Optional<String> memoryLimit,
        Optional<Duration> liveness,
        List<String> preStop,
        Optional<Volume> dataVolume,
        List<KubeletProbe> probes,
        List<Mount> mounts,
        PodStorage storage)
        implements PodTemplateBuilder.With {

    /// The image of a held pod. kubelet ends etcd, and asks no registry, because a name with capitals is invalid.
    public static final String HELD_IMAGE = "HELD-FOR-REPAIR";

    /// Keeps the image that a hold has replaced.
    public static final String IMAGE_ANNOTATION = "quorate.dev/image";

    private static final Pattern HEALTH_REQUEST =
            Pattern.compile("(?:^|:\\d+)/health(?![\\w./-])|\\bendpoint\\s+health\\b|/etcd/healthcheck\\.sh");

    public PodTemplate {
        command = List.copyOf(command);
        environment = new TreeMap<>(environment);
        preStop = List.copyOf(preStop);
        probes = List.copyOf(probes);
        mounts = List.copyOf(mounts);
    }

    /// Creates a template of whose storage only `dataVolume` is known.
    public static PodTemplate of(
            String container,
            String image,
            List<String> command,
            SortedMap<String, String> environment,
            Optional<String> memoryLimit,
            Optional<Duration> liveness,
            List<String> preStop,
            Optional<Volume> dataVolume,
            List<KubeletProbe> probes,
            List<Mount> mounts) {
        return new PodTemplate(
                container,
                image,
                command,
                environment,
                memoryLimit,
                liveness,
                preStop,
                dataVolume,
                probes,
                mounts,
                dataVolume.map(Volume::toStorage).orElse(PodStorage.UNKNOWN_PLACE));
    }

    public record Mount(String path, boolean isEmptyDir) {}

    /// A probe of etcd's container. `request` is its HTTP path with the query, or its command. It is empty for a probe
    /// that only connects.
    public record KubeletProbe(Kind kind, String request) {
        public enum Kind {
            STARTUP,
            LIVENESS,
            READINESS
        }

        /// Whether it is known to fail on a sound member while the cluster has no quorum.
        public boolean needsQuorum() {
            return (asksHealth() && !request.contains("serializable=true"))
                    || (request.matches("/readyz(\\?.*)?") && !request.contains("exclude=linearizable_read"));
        }

        /// Whether it is known to fail on every member while the database is full.
        public boolean failsWhenFull() {
            return asksHealth() && !request.contains("exclude=NOSPACE");
        }

        /// Bitnami's `healthcheck.sh` runs `etcdctl endpoint health`.
        private boolean asksHealth() {
            return HEALTH_REQUEST.matcher(request).find();
        }
    }

    /// - `mountPath`: where etcd's container has it
    /// - `claim`: the PersistentVolumeClaim; empty for another kind of volume
    /// - `isEmptyDir`: whether its data ends with the pod
    /// - `hasSubPath`: whether it, or a file that etcd needs, is mounted in part, which an ephemeral container
    ///   cannot do
    public record Volume(
            String name, String mountPath, Optional<String> claim, boolean isEmptyDir, boolean hasSubPath) {
        private PodStorage toStorage() {
            if (isEmptyDir) {
                return PodStorage.EMPTY_DIR;
            }
            return claim.isPresent() ? PodStorage.CLAIM : PodStorage.UNKNOWN_KIND;
        }
    }

    public PodTemplate withDataOn(Optional<Volume> volume) {
        return withDataVolume(volume).withStorage(volume.map(Volume::toStorage).orElse(PodStorage.UNKNOWN_PLACE));
    }

    public Optional<KubeletProbe> findProbe(KubeletProbe.Kind kind) {
        return probes.stream().filter(probe -> probe.kind() == kind).findFirst();
    }

    /// As etcd's container sees it; empty if it is not known.
    public String dataDirectory() {
        return findDirectory("ETCD_DATA_DIR");
    }

    /// Empty if the write-ahead log is in its usual place in the data directory, or its place is not known.
    public String walDirectory() {
        var directory = findDirectory("ETCD_WAL_DIR");
        return directory.equals(dataDirectory() + "/member/wal") ? "" : directory;
    }

    private String findDirectory(String variable) {
        return setting(variable).orElse("").replaceFirst("/+$", "");
    }

    /// Returns the innermost mount that holds this path.
    public Optional<String> findMountPath(String path) {
        return mounts.stream()
                .map(Mount::path)
                .filter(mount -> (path + "/").startsWith(mount.replaceFirst("/*$", "/")))
                .max(Comparator.comparingInt(String::length));
    }

    /// Returns the script that the preStop hook runs, if running that one file is all it does.
    public Optional<String> findHookFile() {
        var words = preStop.stream()
                .dropWhile(word -> ExecStartArguments.isShell(word) || word.matches("-[a-z]+"))
                .toList();
        if (words.isEmpty() || words.getFirst().matches(".*/(sleep|etcdctl|true)")) {
            return Optional.empty();
        }
        return Optional.of(words.getFirst().strip()).filter(word -> word.matches("(/[\\w.-]+)+"));
    }

    /// Returns a setting of etcd, named by its variable, from the flags or else from the variables. Empty if it is
    /// not set, or only a script or a Secret knows its value.
    public Optional<String> setting(String variable) {
        return flag(variable)
                .or(() -> Optional.ofNullable(environment.get(variable)))
                .filter(value -> !value.isEmpty() && !value.contains("$"));
    }

    /// Returns a setting as the command line has it, also in the text of `sh -c`.
    public Optional<String> flag(String variable) {
        return ExecStartArguments.findFlagValue(words(), "--" + SettingNames.toFlag(variable));
    }

    /// Returns the words of the command, with the text of `sh -c` split up.
    public List<String> words() {
        return ExecStartArguments.expandVariables(command, environment);
    }

    /// Whether a variable of Bitnami's scripts is on, in any of the spellings that they take.
    public boolean isSwitchedOn(String variable) {
        return setting(variable).orElse("").matches("(?i)yes|true|1");
    }

    public boolean isHeld() {
        return image.equals(HELD_IMAGE);
    }

    /// Whether the image has Bitnami's scripts, whatever it is called.
    public boolean isBitnami() {
        return environment.containsKey("BITNAMI_DEBUG")
                || image.matches("(.*/)?bitnami\\w*/.*")
                || command.stream().anyMatch(word -> word.contains("/opt/bitnami/"))
                || setting("ETCD_DATA_DIR").orElse("").startsWith("/bitnami/");
    }

    /// Whether the container's command leaves the start to Bitnami's scripts, and does not name etcd itself.
    public boolean isStartedByBitnami() {
        return isBitnami() && (command.isEmpty() || !ExecStartArguments.isEtcd(command.getFirst()));
    }
}
