package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.text.TextEscaper;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The volumes that etcd's container mounts.
record ContainerMounts(EtcdContainer container) {
    /// An ephemeral container gets no mount with a subPath, so one that holds a file of etcd counts as the data's.
    Optional<PodTemplate.Volume> findDataVolume(PodTemplate template, ContainerVariables variables) {
        var settings = Stream.concat(template.words().stream(), template.environment().values().stream())
                .toList();
        var needsSubPath = mounts().filter(mount -> toVolume(mount).hasSubPath())
                .map(ContainerMounts::folderOf)
                .anyMatch(folder -> settings.stream()
                        .flatMap(setting -> Stream.of(setting.split("[=,]")))
                        .anyMatch(path -> path.startsWith("/") && asFolder(path).startsWith(folder)));
        return findMountedVolume(findDataDirectory(template, variables))
                .map(data -> new PodTemplate.Volume(
                        data.name(),
                        data.mountPath(),
                        data.claim(),
                        data.isEmptyDir(),
                        data.hasSubPath() || needsSubPath));
    }

    private Optional<PodTemplate.Volume> findMountedVolume(Optional<String> directory) {
        if (directory.isPresent()) {
            return findMount(directory.get()).map(this::toVolume);
        }
        var claims = mounts().map(this::toVolume)
                .filter(one -> one.claim().isPresent())
                .toList();
        return claims.stream().map(PodTemplate.Volume::claim).distinct().count() == 1
                ? Optional.of(claims.getFirst())
                : Optional.empty();
    }

    Optional<DataPlace> locateData(PodTemplate template, ContainerVariables variables) {
        return locate(findDataDirectory(template, variables), variables);
    }

    /// Also in its usual place, the log may have a mount of its own.
    Optional<DataPlace> locateWal(PodTemplate template, ContainerVariables variables) {
        var directory = isSet(template, "ETCD_WAL_DIR")
                ? template.setting("ETCD_WAL_DIR").map(this::toAbsolute)
                : findDataDirectory(template, variables).map(data -> data + "/member/wal");
        return locate(directory, variables);
    }

    /// A directory that only a script or a file names is taken to be on the one volume that can hold data.
    private Optional<DataPlace> locate(Optional<String> directory, ContainerVariables variables) {
        if (directory.isEmpty()) {
            var places = mounts().filter(this::canHoldData)
                    .map(mount -> toPlace(mount, "", variables))
                    .toList();
            var isOneVolume = places.stream().map(DataPlace::volume).distinct().count() == 1;
            return isOneVolume ? Optional.of(places.getFirst()) : Optional.empty();
        }
        var path = asFolder(directory.get());
        return Optional.of(findMount(path)
                .map(mount -> toPlace(mount, path.substring(folderOf(mount).length()), variables))
                .orElse(new DataPlace(MissingNode.getInstance(), path)));
    }

    private boolean canHoldData(JsonNode mount) {
        return !mount.path("readOnly").asBoolean()
                && !"/tmp/".equals(folderOf(mount))
                && Stream.of("secret", "configMap", "projected", "downwardAPI").noneMatch(volumeOf(mount)::has);
    }

    private DataPlace toPlace(JsonNode mount, String below, ContainerVariables variables) {
        var subPath = Fields.text(mount.path("subPath")) + variables.expand(Fields.text(mount.path("subPathExpr")));
        return new DataPlace(volumeOf(mount), asFolder(subPath + "/" + below));
    }

    List<String> listSecrets() {
        return mounts().flatMap(this::secretsOf)
                .map(ContainerMounts::nameOf)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns the value of a Secret that the container sees as this file.
    Optional<SecretKey> findSecretFile(String path) {
        var file = path.substring(path.lastIndexOf('/') + 1);
        return findMount(path).stream()
                .flatMap(this::secretsOf)
                .map(secret -> new SecretKey(
                        nameOf(secret),
                        secret.has("items")
                                ? Fields.text(Fields.findItem(secret.path("items"), "path", file)
                                        .path("key"))
                                : file))
                .filter(found -> !found.secret().isEmpty() && SecretReader.isKey(found.key()))
                .findFirst();
    }

    /// Returns empty if a file, a script, a Secret or an unread ConfigMap may name the directory.
    private Optional<String> findDataDirectory(PodTemplate template, ContainerVariables variables) {
        if (isSet(template, "ETCD_CONFIG_FILE")) {
            return Optional.empty();
        }
        var named = template.setting("ETCD_DATA_DIR");
        var isEtcdItself =
                ExecStartArguments.isEtcd(container.json().at("/command/0").asText());
        if (!isEtcdItself) {
            return named.filter(path -> path.startsWith("/"));
        }
        var isDefault = !isSet(template, "ETCD_DATA_DIR") && variables.knowsAllNames();
        return (isDefault ? Optional.of(template.setting("ETCD_NAME").orElse("default") + ".etcd") : named)
                .map(this::toAbsolute);
    }

    private String toAbsolute(String path) {
        return path.startsWith("/") ? path : Fields.text(container.json().path("workingDir")) + "/" + path;
    }

    private static boolean isSet(PodTemplate template, String variable) {
        return template.flag(variable).isPresent() || template.environment().containsKey(variable);
    }

    /// Returns the innermost mount that holds this path.
    private Optional<JsonNode> findMount(String path) {
        return mounts().filter(mount -> asFolder(path).startsWith(folderOf(mount)))
                .max(Comparator.comparingInt(mount -> folderOf(mount).length()));
    }

    private static String folderOf(JsonNode mount) {
        return asFolder(Fields.text(mount.path("mountPath")));
    }

    private static String asFolder(String path) {
        return ("/" + path + "/").replaceAll("/(?:\\.?/)++", "/");
    }

    List<PodTemplate.Mount> list() {
        return mounts().map(this::toVolume)
                .map(volume -> new PodTemplate.Mount(volume.mountPath(), volume.isEmptyDir()))
                .toList();
    }

    private Stream<JsonNode> mounts() {
        return Fields.items(container.json().path("volumeMounts"))
                .filter(mount -> Fields.findName(mount.path("name")).isPresent());
    }

    private JsonNode volumeOf(JsonNode mount) {
        return Fields.findItem(container.pod().at("/spec/volumes"), "name", Fields.name(mount.path("name")));
    }

    private PodTemplate.Volume toVolume(JsonNode mount) {
        var volume = volumeOf(mount);
        return new PodTemplate.Volume(
                Fields.name(mount.path("name")),
                TextEscaper.escapeLine(Fields.text(mount.path("mountPath"))),
                Fields.findName(volume.at("/persistentVolumeClaim/claimName")),
                volume.has("emptyDir") || volume.has("ephemeral"),
                mount.has("subPath") || mount.has("subPathExpr"));
    }

    private Stream<JsonNode> secretsOf(JsonNode mount) {
        var volume = volumeOf(mount);
        return Stream.concat(Stream.of(volume), Fields.items(volume.at("/projected/sources")))
                .map(source -> source.path("secret"))
                .filter(JsonNode::isObject);
    }

    private static String nameOf(JsonNode secret) {
        return Fields.name(secret.path(secret.has("secretName") ? "secretName" : "name"));
    }
}
