package dev.quorate.core.rehearsal;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Keys and their history, without a cluster around them.
public final class InMemoryEtcd extends RehearsalValues {

    public InMemoryEtcd() {
        this(new AtomicLong(1));
    }

    private InMemoryEtcd(AtomicLong revision) {
        super(revision::incrementAndGet, revision::get);
    }

    public void delete(String prefix) {
        apply(
                List.of(),
                keysAt(NOW).keySet().stream()
                        .filter(key -> key.startsWith(prefix))
                        .toList());
    }
}
