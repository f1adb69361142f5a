package dev.quorate.core.picture;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/// Encodes a canvas as a PNG with 8 bits for each color (W3C PNG, third edition): signature, header, one data chunk,
/// end.
final class PngEncoder {
    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};
    private static final int BIT_DEPTH = 8;
    private static final int TRUE_COLOR = 2;

    private PngEncoder() {}

    static byte[] encode(Canvas canvas) {
        var file = new ByteArrayOutputStream();
        file.writeBytes(SIGNATURE);
        writeChunk(file, "IHDR", encodeHeader(canvas));
        writeChunk(file, "IDAT", deflate(encodeRows(canvas)));
        writeChunk(file, "IEND", new byte[0]);
        return file.toByteArray();
    }

    private static byte[] encodeHeader(Canvas canvas) {
        return ByteBuffer.allocate(13)
                .putInt(canvas.width())
                .putInt(canvas.height())
                .put((byte) BIT_DEPTH)
                .put((byte) TRUE_COLOR)
                .array();
    }

    /// Each row begins with its filter, which is none.
    private static byte[] encodeRows(Canvas canvas) {
        var rows = ByteBuffer.allocate(canvas.height() * (3 * canvas.width() + 1));
        for (var y = 0; y < canvas.height(); y++) {
            rows.put((byte) 0);
            for (var x = 0; x < canvas.width(); x++) {
                var dot = canvas.pixelAt(x, y);
                rows.put((byte) (dot >> 16)).putShort((short) dot);
            }
        }
        return rows.array();
    }

    private static byte[] deflate(byte[] rows) {
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION)) {
            deflater.setInput(rows);
            deflater.finish();
            var out = new ByteArrayOutputStream();
            var piece = new byte[8192];
            while (!deflater.finished()) {
                out.write(piece, 0, deflater.deflate(piece));
            }
            return out.toByteArray();
        }
    }

    private static void writeChunk(ByteArrayOutputStream file, String name, byte[] data) {
        var type = name.getBytes(StandardCharsets.US_ASCII);
        var sum = new CRC32();
        sum.update(type);
        sum.update(data);
        file.writeBytes(ByteBuffer.allocate(4).putInt(data.length).array());
        file.writeBytes(type);
        file.writeBytes(data);
        file.writeBytes(ByteBuffer.allocate(4).putInt((int) sum.getValue()).array());
    }
}
