package dev.quorate.deploy.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/// Keys and their values, below one field of the file.
public record YamlSection(YamlField self, SequencedMap<String, YamlField> values, boolean hasUnknownKey) {
    public Optional<YamlField> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /// What `reader` makes of the key's value. A mistake in it is kept for the end, and reading goes on with
    /// `fallback`.
    public <T> T read(String key, Function<YamlField, T> reader, T fallback) {
        return find(key)
                .map(field -> field.readOrElse(() -> reader.apply(field), fallback))
                .orElse(fallback);
    }

    /// Like `read`, for a key without a default.
    public <T> Optional<T> readOptional(String key, Function<YamlField, T> reader) {
        return read(key, field -> Optional.of(reader.apply(field)), Optional.empty());
    }

    /// Returns the value, or throws an error with an example of it.
    public YamlField require(String key, String example) {
        return find(key)
                .orElseThrow(() -> missingKeyError("the key " + key + " is missing; write " + key + ": " + example));
    }

    /// Says nothing if the section has an unknown key. That is probably the missing one, and is already reported.
    public ConfigException missingKeyError(String what) {
        return hasUnknownKey ? new ConfigException(List.of()) : self.error(what);
    }

    /// Returns the secret file that a required key names.
    public SecretFile requireSecretFile(String key, String example) {
        return SecretFile.of(require(key, example), example);
    }

    /// The address of an API, with a slash at its end.
    public Optional<String> findBaseUrl(String key) {
        return find(key).map(field -> field.asUrl("https", "http")).map(url -> url.endsWith("/") ? url : url + "/");
    }
}
