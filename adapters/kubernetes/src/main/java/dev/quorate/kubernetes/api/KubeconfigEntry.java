package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.network.WholeFile;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/// A cluster, a user or a context. A relative path in it starts from the folder of `file`.
record KubeconfigEntry(Path file, JsonNode fields) {
    private static final int MAX_FILE_BYTES = 16 << 20;

    Optional<String> text(String key) {
        return Optional.of(fields.path(key).asText("")).filter(value -> !value.isEmpty());
    }

    Path resolve(String name) {
        return file.toAbsolutePath().resolveSibling(name);
    }

    /// Returns the PEM text in `KEY-data`, or else that of the file which `KEY` names.
    Optional<String> readPem(String key) throws KubernetesException {
        var data = text(key + "-data");
        if (data.isEmpty()) {
            return readNamedFile(key);
        }
        try {
            return Optional.of(new String(Base64.getMimeDecoder().decode(data.get()), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            throw refuse(key + "-data is not base64");
        }
    }

    Optional<String> readNamedFile(String key) throws KubernetesException {
        var name = text(key);
        return name.isEmpty() ? Optional.empty() : Optional.of(readText(resolve(name.get())));
    }

    static String readText(Path file) throws KubernetesException {
        try {
            return WholeFile.readText(file, MAX_FILE_BYTES);
        } catch (WholeFile.TooLargeException e) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED, String.valueOf(e.getMessage()), "Check that this is the right file.");
        } catch (WholeFile.NotTextException e) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    String.valueOf(e.getMessage()),
                    "Check that this is the right file, and save it as UTF-8.");
        } catch (IOException e) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    e instanceof NoSuchFileException ? file + " does not exist" : "I cannot read " + file,
                    "Check the file's path, and that my user may read it.");
        }
    }

    KubernetesException refuse(String flaw) {
        return refuse(flaw, "Correct that file, or choose another context.");
    }

    KubernetesException refuse(String flaw, String instead) {
        return new KubernetesException(Kind.UNAUTHORIZED, "I cannot use " + file + ": " + flaw, instead);
    }

    @Override
    public String toString() {
        return "an entry of " + file;
    }
}
