package dev.quorate.core.delivery;

import dev.quorate.core.delivery.Sender.Stands;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// What this process posted of late. Whoever could not write down that it stands asks for it once more, and must not
/// get a second one.
final class RecentlySent {
    private static final int MOST = 200;

    private final Map<String, Stands> posted = new LinkedHashMap<>();

    void stands(String id, Key key) {
        posted.put(name(key), new Stands(id, key, true));
        if (posted.size() > MOST) {
            posted.remove(posted.keySet().iterator().next());
        }
    }

    Optional<Stands> find(Key key) {
        return Optional.ofNullable(posted.get(name(key)));
    }

    /// Somebody deleted it, or it cannot be edited any more: the next one is another.
    void isGone(String id) {
        posted.values().removeIf(stands -> stands.id().equals(id));
    }

    private static String name(Key key) {
        return key.entry() + "/" + key.part();
    }
}
