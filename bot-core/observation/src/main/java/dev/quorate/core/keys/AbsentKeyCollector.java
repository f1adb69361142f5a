package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/// Copies each past key that is absent now, and counts the others.
final class AbsentKeyCollector implements PastKeys.Collector {

    private final KeySelection selection;
    private final KeyValueReader etcd;
    private final KeyCopier copier;
    private final KeyNameSet present = new KeyNameSet();
    private final Set<KeyPattern> partsRead = new HashSet<>();
    private long existing;

    AbsentKeyCollector(KeySelection selection, KeyValueReader etcd, KeyCopier copier) {
        this.selection = selection;
        this.etcd = etcd;
        this.copier = copier;
    }

    @Override
    public boolean offer(String key) throws IOException {
        var part = selection.findPartOf(key);
        if (partsRead.add(part)) {
            etcd.scan(KeyRange.of(part), KeyValueReader.NOW, false, stored -> present.add(stored.name()));
        }
        if (present.contains(key)) {
            existing++;
            return false;
        }
        return true;
    }

    @Override
    public void take(KeyValueFields stored) throws IOException {
        if (copier.accepts(stored)) {
            copier.addAbsent(stored);
        }
    }

    long countExisting() {
        return existing;
    }
}
