package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.plan.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A cluster's keys as they were at one revision.
///
/// - `at`: when the cluster had them, if that is known
/// - `origin`: where they are read, such as `my change log`
/// - `caveats`: remarks for the card on how that may differ from what was asked for
public record PastKeys(long revision, Optional<Instant> at, String origin, List<Caveat> caveats, Source source) {

    public interface Source {
        /// Offers each selected key once, in any order.
        void scan(KeySelection selection, Collector collector) throws IOException;

        default void scan(KeySelection selection, Predicate<String> isNeeded, KeyValueFields.Visitor visitor)
                throws IOException {
            scan(selection, new Collector() {
                @Override
                public boolean offer(String key) {
                    return isNeeded.test(key);
                }

                @Override
                public void take(KeyValueFields stored) throws IOException {
                    visitor.visit(stored);
                }
            });
        }

        /// Visits each selected key with its value.
        default void scanAll(KeySelection selection, KeyValueFields.Visitor visitor) throws IOException {
            scan(selection, _ -> true, visitor);
        }

        /// Visits the selected keys that were deleted afterwards, as far as this source knows.
        default void scanLaterDeletions(KeySelection selection, KeyValueFields.Visitor deleted) throws IOException {}
    }

    public interface Collector {

        /// Returns whether this key's value is needed.
        boolean offer(String key) throws IOException;

        void take(KeyValueFields stored) throws IOException;

        /// For a source that has the value at hand anyway.
        default void offerWithValue(KeyValueFields stored) throws IOException {
            if (offer(stored.name())) {
                take(stored);
            }
        }
    }

    /// The keys may be readable only until this returns, and it may be called again with others.
    public interface Reading<T> {
        T read(PastKeys keys) throws IOException;
    }

    /// Finds the keys of a moment or of a snapshot, which people name with one word.
    public interface Finder {
        <T> T read(String when, Reading<T> reading) throws IOException;
    }

    /// Returns the keys as later plans have left them, the last of which comes first. People want nothing back that
    /// they have reverted.
    public PastKeys withPlansApplied(List<Action.OnKeys> plans) {
        Source changed = (selection, collector) -> {
            var named = new KeyNameSet();
            for (var plan : plans) {
                try (var file = new KeyFile(Path.of(plan.path()), plan.sha256())) {
                    for (var number = 0; number < file.size(); number++) {
                        var change = file.read(number);
                        var isLast = selection.matches(change.name()) && named.add(change.name());
                        if (isLast && change.written().isPresent()) {
                            collector.offerWithValue(change.written().get());
                        }
                    }
                }
            }
            source.scan(selection, key -> !named.contains(key), collector::offerWithValue);
        };
        return new PastKeys(revision, at, origin, caveats, changed);
    }

    public Optional<KeyValueFields> read(String key) throws IOException {
        var found = new ArrayList<KeyValueFields>();
        source.scan(KeySelection.of(new KeyPattern(key, false)), _ -> true, found::add);
        return found.stream().findFirst();
    }

    public PastKeys withCaveats(List<Caveat> more) {
        return new PastKeys(
                revision,
                at,
                origin,
                Stream.concat(caveats.stream(), more.stream()).distinct().toList(),
                source);
    }
}
