package dev.quorate.core.picture;

import com.google.common.io.Resources;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/// The printable ASCII characters in one size, as gray levels. `deploy/tools/DrawGlyphs.java` drew them from the font
/// Inter and describes the file; `glyphs-license.txt` has the font's license. Any other character is a question mark.
final class BitmapFont {
    private static final char FIRST_CHAR = ' ';
    private static final char LAST_CHAR = '~';

    /// `coverage` has one byte for each pixel, row by row. `leftOffset` is where it begins, seen from the pen.
    static final class Glyph {
        final int advance;
        final int leftOffset;
        final int width;
        private final byte[] coverage;

        private Glyph(DataInputStream file, int height) throws IOException {
            advance = file.readUnsignedByte();
            leftOffset = file.readByte();
            width = file.readUnsignedByte();
            coverage = new byte[width * height];
            file.readFully(coverage);
        }

        /// Returns how much of the pixel the letter covers, from 0 to 255.
        int coverageAt(int x, int y) {
            return coverage[y * width + x] & 0xff;
        }
    }

    private final int height;
    private final List<Glyph> glyphs = new ArrayList<>();

    private BitmapFont(DataInputStream file) throws IOException {
        height = file.readUnsignedByte();
        for (var character = FIRST_CHAR; character <= LAST_CHAR; character++) {
            glyphs.add(new Glyph(file, height));
        }
    }

    static BitmapFont textFont() {
        return loadResource("glyphs-text.gz");
    }

    static BitmapFont titleFont() {
        return loadResource("glyphs-title.gz");
    }

    private static BitmapFont loadResource(String name) {
        try (var file = Resources.getResource(BitmapFont.class, name).openStream();
                var unpacked = new DataInputStream(new GZIPInputStream(file))) {
            return new BitmapFont(unpacked);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    int height() {
        return height;
    }

    Glyph glyphOf(int character) {
        return glyphs.get((character >= FIRST_CHAR && character <= LAST_CHAR ? character : '?') - FIRST_CHAR);
    }

    int width(String text) {
        return text.codePoints().map(character -> glyphOf(character).advance).sum();
    }

    /// Shortens the text until it is at most so wide, and marks the cut.
    String truncate(String text, int most) {
        if (width(text) <= most) {
            return text;
        }
        var end = 0;
        while (width(text.substring(0, end + 1) + "...") <= most) {
            end++;
        }
        return text.substring(0, end) + "...";
    }
}
