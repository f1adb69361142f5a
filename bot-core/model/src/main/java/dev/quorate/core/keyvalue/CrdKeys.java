package dev.quorate.core.keyvalue;

import java.util.Optional;
import java.util.regex.Pattern;

/// How the key of a CustomResourceDefinition and those of its objects follow from each other.
public final class CrdKeys {

    public static final String FOLDER = "apiextensions.k8s.io/customresourcedefinitions/";

    private static final Pattern DEFINITION = Pattern.compile("(.*/)" + Pattern.quote(FOLDER) + "([^/.]+)\\.([^/]+)");

    private static final Pattern OBJECT = Pattern.compile("(/registry/|/kubernetes\\.io/)([^/.]+\\.[^/]+)/([^/]+)/.+");

    private CrdKeys() {}

    /// Returns the prefix of its objects, if this is the key of a definition.
    public static Optional<String> findObjectPrefix(String key) {
        var parts = DEFINITION.matcher(key);
        return parts.matches()
                ? Optional.of(parts.group(1) + parts.group(3) + "/" + parts.group(2) + "/")
                : Optional.empty();
    }

    /// Returns the key of the definition whose deletion would take this key with it.
    public static Optional<String> findDefinitionKey(String key) {
        if (findObjectPrefix(key).isPresent()) {
            return Optional.of(key);
        }
        var parts = OBJECT.matcher(key);
        return parts.matches()
                ? Optional.of(parts.group(1) + FOLDER + parts.group(3) + "." + parts.group(2))
                : Optional.empty();
    }
}
