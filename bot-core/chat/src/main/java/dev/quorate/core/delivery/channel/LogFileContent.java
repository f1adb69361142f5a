package dev.quorate.core.delivery.channel;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Streams a journal as one text, with little of it in memory: lines from outbox entries, and slices of the spool
/// between them. If the text exceeds the chat's file size limit, its middle is left out.
final class LogFileContent {
    private static final int BUFFER_BYTES = 64 * 1024;

    /// For the sentences that say what is missing, and for the rest of a line.
    private static final int MARGIN_BYTES = 64 * 1024;

    private final HostOutputSpool spool;
    private final List<Slice> slices = new ArrayList<>();
    private FileBody body;

    /// A part of the received journal. Pieces are kept in order.
    sealed interface Piece {
        record InOutbox(List<String> lines) implements Piece {}

        record InSpool(Slice slice) implements Piece {}
    }

    /// - `remaining`: the longest file that the chat takes
    LogFileContent(List<Piece> pieces, HostOutputSpool spool, String chat, long remaining) {
        this.spool = spool;
        var parts = new ArrayList<FileBody>();
        pieces.forEach(piece -> add(piece, parts));
        body = FileBody.concat(parts);
        if (body.length() > remaining - MARGIN_BYTES) {
            body = cutOutMiddle(body, chat, (remaining - MARGIN_BYTES) / 2);
        }
    }

    FileBody body() {
        return body;
    }

    /// Checks that the text can still be read: somebody may have deleted spool files to free disk space.
    boolean isReadable() {
        return slices.stream().allMatch(this::isReadable);
    }

    String sha256() {
        try {
            return sha256(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(Piece piece, List<FileBody> parts) {
        switch (piece) {
            case Piece.InOutbox(var lines) -> {
                var text = new StringBuilder();
                lines.forEach(
                        line -> text.append(TextEscaper.escapeForChat(line)).append('\n'));
                parts.add(FileBody.of(text.toString()));
            }
            case Piece.InSpool(var slice) -> add(slice, parts);
        }
    }

    private void add(Slice slice, List<FileBody> parts) {
        if (slice.lines() > 0 && isUnchanged(slice)) {
            slices.add(slice);
            parts.add(toBody(slice));
        } else if (slice.lines() > 0) {
            parts.add(commentLine(slice.lines() + " lines are not here: they are in the file " + slice.file()
                    + " in the folder host-logs of the bot that received them, or were removed there"));
        }
        if (slice.left() > 0) {
            parts.add(commentLine(slice.left() + " lines were dropped; read the journal on the host"));
        }
    }

    private static FileBody commentLine(String text) {
        return FileBody.of("# " + text + "\n");
    }

    private boolean isReadable(Slice slice) {
        try (var stream = spool.open(slice).orElse(null)) {
            return stream != null;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isUnchanged(Slice slice) {
        try {
            return sha256(toBody(slice)).equals(slice.sha256());
        } catch (IOException e) {
            return false;
        }
    }

    private FileBody toBody(Slice slice) {
        var bytes = new ByteSource() {
            @Override
            public InputStream openStream() throws IOException {
                return spool.open(slice).orElseThrow(() -> new IOException("the file " + slice.file() + " is gone"));
            }
        };
        return new FileBody(bytes, slice.length());
    }

    /// Keeps the first and the last lines, about `half` bytes of each.
    private FileBody cutOutMiddle(FileBody whole, String chat, long half) {
        try {
            var head = lineEnd(whole, half);
            var tail = lineEnd(whole, whole.length() - half);
            var between = whole.slice(head, tail);
            var files = String.join(
                    ", ", new TreeSet<>(slices.stream().map(Slice::file).toList()));
            var sentence = countLines(between) + " lines are left out here, because " + chat
                    + " limits the size of files; they are in "
                    + (files.isEmpty() ? "the record" : files + " in the folder host-logs of the bot")
                    + ", and have the SHA-256 " + sha256(between);
            return FileBody.concat(
                    List.of(whole.slice(0, head), commentLine(sentence), whole.slice(tail, whole.length())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the end of the line that contains this byte.
    private static long lineEnd(FileBody body, long at) throws IOException {
        try (var stream = body.slice(at, body.length()).open()) {
            var end = at;
            for (var b = stream.read(); b >= 0; b = stream.read()) {
                end++;
                if (b == '\n') {
                    break;
                }
            }
            return end;
        }
    }

    private static long countLines(FileBody body) throws IOException {
        try (var stream = body.open()) {
            var buffer = new byte[BUFFER_BYTES];
            var lines = 0L;
            for (var count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                for (var at = 0; at < count; at++) {
                    lines += buffer[at] == '\n' ? 1 : 0;
                }
            }
            return lines;
        }
    }

    private static String sha256(FileBody body) throws IOException {
        return body.bytes().hash(Hashing.sha256()).toString();
    }
}
