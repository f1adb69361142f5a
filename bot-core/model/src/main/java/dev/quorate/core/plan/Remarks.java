package dev.quorate.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The remarks of a plan, in the order in which they are shown.
public record Remarks(List<Remark> all) {
    public static final Remarks NONE = new Remarks(List.of());

    public Remarks {
        all = List.copyOf(all);
    }

    public static Remarks notes(List<String> texts) {
        return new Remarks(texts.stream().map(Remark::note).toList());
    }

    public Stream<Remark> ofKind(Remark.Kind kind) {
        return all.stream().filter(remark -> remark.kind() == kind);
    }

    public Stream<String> wordsOfKind(Remark.Kind kind) {
        return ofKind(kind).map(Remark::words);
    }

    /// Returns what a person has to do or to know when the run is done.
    public Stream<Remark> forAfterwards() {
        var kinds = Set.of(Remark.Kind.AFTERWARDS, Remark.Kind.REMINDER, Remark.Kind.STOPS_ON_RETURN);
        return all.stream().filter(one -> kinds.contains(one.kind()));
    }

    public boolean has(Remark.Kind kind) {
        return ofKind(kind).findAny().isPresent();
    }

    public boolean has(Remark.Kind kind, String host) {
        return ofKind(kind).anyMatch(remark -> remark.host().equals(Optional.of(host)));
    }

    /// Collects remarks. A text without a kind is a note, whatever it says.
    public static final class Builder {
        private final List<Remark> all = new ArrayList<>();

        public void add(Remark remark) {
            all.add(remark);
        }

        public void add(Remark.Kind kind, String words) {
            add(Remark.of(kind, words));
        }

        public void add(String text) {
            add(Remark.note(text));
        }

        public void addAll(List<String> texts) {
            addAll(notes(texts));
        }

        public void addAll(Remarks more) {
            all.addAll(more.all());
        }

        public Remarks build() {
            return new Remarks(all);
        }
    }
}
