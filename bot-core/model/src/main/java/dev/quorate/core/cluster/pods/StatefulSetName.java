package dev.quorate.core.cluster.pods;

import java.util.regex.Pattern;

/// Names a StatefulSet. Both parts are valid names of Kubernetes, so they are safe in a URL and in a shell.
public record StatefulSetName(String namespace, String name) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?");

    public StatefulSetName {
        if (!isValid(namespace) || !isValid(name)) {
            throw new IllegalArgumentException("not a name of Kubernetes: " + namespace + "/" + name);
        }
    }

    /// Whether Kubernetes could have given this name to an object.
    public static boolean isValid(String word) {
        return NAME.matcher(word).matches();
    }

    public String podName(int ordinal) {
        return name + "-" + ordinal;
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
