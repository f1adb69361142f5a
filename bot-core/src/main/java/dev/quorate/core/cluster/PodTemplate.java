package dev.quorate.core.cluster;

import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.SettingNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// How a pod of a StatefulSet starts etcd. Texts are without secrets.
///
/// - `container`: the name of etcd's container
/// - `command`: its `command` and then its `args`, with `$(NAME)` expanded as kubelet does
/// - `environment`: its variables, also `HOSTNAME`. The value is empty for a secret, and for one that was not read
/// - `memoryLimit`: as written, such as `512Mi`
/// - `liveness`: how long etcd may fail its liveness probe before kubelet kills it; empty without that probe
/// - `preStop`: the command of that hook; none if there is no such command
/// - `dataVolume`: the volume on which the data directory lies; empty if it lies on none, or is not known
public record PodTemplate(
        String container,
        String image,
        List<String> command,
        SortedMap<String, String> environment,
        Optional<String> memoryLimit,
        Optional<Duration> liveness,
        List<String> preStop,
        Optional<Volume> dataVolume) {

    /// The image of a held pod. kubelet ends etcd, and asks no registry, because a name with capitals is invalid.
    public static final String HELD_IMAGE = "HELD-FOR-REPAIR";

    public PodTemplate {
        command = List.copyOf(command);
        environment = new TreeMap<>(environment);
        preStop = List.copyOf(preStop);
    }

    /// - `mountPath`: where etcd's container has it
    /// - `claim`: the PersistentVolumeClaim; empty for another kind of volume
    /// - `isEmptyDir`: whether its data ends with the pod
    /// - `hasSubPath`: whether it, or a file that etcd needs, is mounted in part, which an ephemeral container
    ///   cannot do
    public record Volume(
            String name, String mountPath, Optional<String> claim, boolean isEmptyDir, boolean hasSubPath) {}

    public PodTemplate with(Optional<Volume> volume) {
        return new PodTemplate(container, image, command, environment, memoryLimit, liveness, preStop, volume);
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

    public boolean isHeld() {
        return image.equals(HELD_IMAGE);
    }

    /// Whether Bitnami's scripts start etcd, whatever the image is called.
    public boolean isBitnami() {
        return environment.containsKey("BITNAMI_DEBUG")
                || image.matches("(.*/)?bitnami\\w*/.*")
                || command.stream().anyMatch(word -> word.contains("/opt/bitnami/"))
                || setting("ETCD_DATA_DIR").orElse("").startsWith("/bitnami/");
    }
}
