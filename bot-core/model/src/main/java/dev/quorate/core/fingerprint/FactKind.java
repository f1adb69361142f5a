package dev.quorate.core.fingerprint;

import java.util.Locale;
import java.util.stream.Stream;

/// What a fact of a `Fingerprint` is about. Its key begins with the constant's name in lower case.
public enum FactKind {
    CLUSTER,
    LEADER,
    MEMBER,
    HEALTH,
    VERSION,
    ALARM,
    MACHINE,
    BOOT,
    UNIT,
    RUN,
    DATA,
    MANIFEST,
    POD,
    TEMPLATE,
    CONFIGMAP,
    /// A fact that another version of the bot has stored.
    OTHER;

    private final String word = name().toLowerCase(Locale.ROOT);

    static FactKind of(String word) {
        return Stream.of(values())
                .filter(kind -> kind.word.equals(word))
                .findFirst()
                .orElse(OTHER);
    }

    /// Whether etcd reports the fact, and not a host or Kubernetes.
    public boolean isFromEtcd() {
        return switch (this) {
            case CLUSTER, LEADER, MEMBER, HEALTH, VERSION, ALARM -> true;
            case MACHINE, BOOT, UNIT, RUN, DATA, MANIFEST, POD, TEMPLATE, CONFIGMAP, OTHER -> false;
        };
    }

    String key() {
        return word;
    }

    String key(Object subject) {
        return word + "/" + subject;
    }
}
