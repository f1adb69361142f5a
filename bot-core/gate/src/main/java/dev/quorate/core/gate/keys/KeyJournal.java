package dev.quorate.core.gate.keys;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What has become of each key of a [KeyFile]. Each line is a word and some numbers; keys appear only as their numbers.
///
/// | line                   | meaning                                                             |
/// |------------------------|---------------------------------------------------------------------|
/// | `sent REVISION KEY...` | a transaction for these keys is about to be sent, after this revision |
/// | `written REVISION`     | it was applied at this revision                                     |
/// | `written REVISION COUNT CREATED` | the same, and it deleted so many keys, the oldest of that revision |
/// | `failed KEY...`        | it was not applied, and clients had changed these of its keys       |
/// | `unknown`              | nobody can tell any more                                            |
public final class KeyJournal implements Closeable {

    private static final long PENDING = 0;
    private static final long CHANGED = -1;
    private static final long UNKNOWN = -2;

    private static final Pattern WRITTEN = Pattern.compile("written (\\d{1,18})(?: (\\d{1,18}) (\\d{1,18}))?\n");

    /// `keys` are numbers in the file. The transaction can only have been applied after the revision `after`.
    record Batch(long after, List<Integer> keys) {}

    /// A transaction that was applied. It has deleted `deleted` keys, the oldest of which has the revision `created`.
    record Written(long revision, long deleted, long created) {}

    private final RandomAccessFile file;

    /// For each key, the revision at which it was written, or one of the three constants.
    private final long[] states;

    private Optional<Batch> unanswered = Optional.empty();

    public KeyJournal(Path path, int keys) throws IOException {
        states = new long[keys];
        var text = Files.readString(path, StandardCharsets.ISO_8859_1);
        // A crash may have cut off the last line. Nothing was sent before its line was whole.
        var whole = text.substring(0, text.lastIndexOf('\n') + 1);
        try {
            whole.lines().forEach(this::apply);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException e) {
            throw new IOException("its journal is damaged", e);
        }

        file = new RandomAccessFile(path.toFile(), "rw");
        file.setLength(whole.length());
        file.seek(whole.length());
    }

    /// Whether it exists, and nothing was ever sent.
    static boolean isEmpty(Path path) {
        return Files.isRegularFile(path) && path.toFile().length() == 0;
    }

    /// Returns a journal's writes. It only reads, so a run may be writing meanwhile.
    static List<Written> listWritten(Path path) throws IOException {
        var text = Files.exists(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
        return WRITTEN.matcher(text)
                .results()
                .map(line -> line.group(2) == null
                        ? new Written(Long.parseLong(line.group(1)), 0, 0)
                        : new Written(
                                Long.parseLong(line.group(1)),
                                Long.parseLong(line.group(2)),
                                Long.parseLong(line.group(3))))
                .toList();
    }

    private void apply(String line) {
        var words = line.split(" ", -1);
        var numbers = Arrays.stream(words).skip(1).map(Long::valueOf).toList();
        if (words[0].equals("sent")) {
            var keys = numbers.stream().skip(1).map(Long::intValue).toList();
            unanswered = Optional.of(new Batch(numbers.getFirst(), keys));
            return;
        }

        var sent = unanswered.orElseThrow().keys();
        switch (words[0]) {
            case "written" -> sent.forEach(key -> states[key] = numbers.getFirst());
            case "failed" -> numbers.forEach(key -> states[key.intValue()] = CHANGED);
            case "unknown" -> sent.forEach(key -> states[key] = UNKNOWN);
            default -> throw new IllegalArgumentException("not a line of a journal");
        }
        unanswered = Optional.empty();
    }

    private void append(String start, List<Integer> keys) throws IOException {
        var line = start + keys.stream().map(key -> " " + key).collect(Collectors.joining());
        file.write((line + "\n").getBytes(StandardCharsets.ISO_8859_1));
        apply(line);
    }

    /// Returns once this line and all before it are on the disk.
    void noteSending(Batch batch) throws IOException {
        append("sent " + batch.after(), batch.keys());
        file.getFD().sync();
    }

    void noteWritten(Written done) throws IOException {
        var deletion = done.deleted() > 0 ? " " + done.deleted() + " " + done.created() : "";
        append("written " + done.revision() + deletion, List.of());
    }

    void noteNotApplied(List<Integer> changed) throws IOException {
        append("failed", changed);
    }

    void noteUnknown() throws IOException {
        append("unknown", List.of());
    }

    Optional<Batch> unanswered() {
        return unanswered;
    }

    boolean isPending(int key) {
        return states[key] == PENDING;
    }

    /// Returns the revision of the key's write, or 0 if it is not known to be written.
    long writtenAt(int key) {
        return Math.max(0, states[key]);
    }

    public boolean mayBeWritten(int key) {
        return states[key] > 0 || states[key] == UNKNOWN;
    }

    long countWritten() {
        return Arrays.stream(states).filter(state -> state > 0).count();
    }

    long countChanged() {
        return Arrays.stream(states).filter(state -> state == CHANGED).count();
    }

    long countUnknown() {
        return Arrays.stream(states).filter(state -> state == UNKNOWN).count();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            file.getFD().sync();
        }
    }
}
