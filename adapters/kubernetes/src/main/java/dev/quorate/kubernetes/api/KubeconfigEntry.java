package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.network.WholeFile;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.yaml.snakeyaml.reader.UnicodeReader;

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

    /// Follows a byte order mark, which editors on Windows write.
    static String readText(Path file) throws KubernetesException {
        var text = new StringWriter();
        try (var reader = new UnicodeReader(new ByteArrayInputStream(WholeFile.read(file, MAX_FILE_BYTES)))) {
            reader.transferTo(text);
            if (text.getBuffer().indexOf("\0") >= 0) {
                throw new CharacterCodingException();
            }
            return text.toString();
        } catch (WholeFile.TooLargeException e) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED, String.valueOf(e.getMessage()), "Check that this is the right file.");
        } catch (CharacterCodingException _) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    file + " is not a text file",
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
