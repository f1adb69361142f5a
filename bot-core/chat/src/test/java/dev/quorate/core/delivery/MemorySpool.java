package dev.quorate.core.delivery;

import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.Sha256;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An in-memory spool whose files can be removed.
final class MemorySpool implements HostOutputSpool {
    private final Map<String, String> files = new HashMap<>();

    /// Appends these lines to the file.
    Slice put(String file, List<String> lines, long left) {
        var before = files.getOrDefault(file, "");
        var text = String.join("\n", lines) + "\n";
        files.put(file, before + text);
        return new Slice(file, before.length(), before.length() + text.length(), lines.size(), left, Sha256.of(text));
    }

    void remove(String file) {
        files.remove(file);
    }

    void alter(String file) {
        files.computeIfPresent(file, (_, text) -> text.replace('t', 'T'));
    }

    @Override
    public OutputFile create(RunId run) {
        throw new UnsupportedOperationException("tests put slices here themselves");
    }

    @Override
    public Optional<InputStream> open(Slice slice) {
        return Optional.ofNullable(files.get(slice.file()))
                .map(text -> new ByteArrayInputStream(Arrays.copyOfRange(
                        text.getBytes(StandardCharsets.UTF_8), (int) slice.begin(), (int) slice.end())));
    }
}
