import java.awt.Color;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;

/// Draws the letters that `core.picture` uses, so that the bot needs no font. With Debian's `fonts-inter` installed:
///
///     java deploy/tools/DrawGlyphs.java /usr/share/fonts/opentype/inter \
///         bot-core/chat/src/main/resources/dev/quorate/core/picture
///
/// A file is gzipped bytes: the height of a line, then for each character from space to tilde its advance, where it
/// begins (signed), its width, and how much it covers of each pixel, row by row.
final class DrawGlyphs {
    /// Letters are drawn this many times too large and then averaged, which leaves out the font's hinting.
    private static final int SCALE = 8;

    private DrawGlyphs() {}

    public static void main(String[] folders) throws IOException, FontFormatException {
        draw(Path.of(folders[0], "Inter-Medium.otf"), 28, Path.of(folders[1], "glyphs-text.gz"));
        draw(Path.of(folders[0], "Inter-Bold.otf"), 36, Path.of(folders[1], "glyphs-title.gz"));
    }

    private static void draw(Path source, int size, Path target) throws IOException, FontFormatException {
        var font = Font.createFont(Font.TRUETYPE_FONT, source.toFile()).deriveFont((float) size * SCALE);
        var height = size * 5 / 4;
        try (var file = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(target)))) {
            file.writeByte(height);
            for (var character = ' '; character <= '~'; character++) {
                draw(font, String.valueOf(character), size, height, file);
            }
        }
    }

    private static void draw(Font font, String letter, int size, int height, DataOutputStream file) throws IOException {
        var large = new BufferedImage(2 * size * SCALE, height * SCALE, BufferedImage.TYPE_BYTE_GRAY);
        var pen = large.createGraphics();
        pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        var shape = font.createGlyphVector(pen.getFontRenderContext(), letter);
        var bounds = shape.getVisualBounds();
        var left = (int) Math.floor(bounds.getMinX() / SCALE);
        var width = (int) Math.ceil(bounds.getMaxX() / SCALE) - left;
        pen.setColor(Color.WHITE);
        pen.fill(shape.getOutline(-left * SCALE, (size - 1) * SCALE));
        file.writeByte(Math.round(shape.getGlyphMetrics(0).getAdvanceX() / SCALE));
        file.writeByte(left);
        file.writeByte(width);
        for (var y = 0; y < height; y++) {
            for (var x = 0; x < width; x++) {
                var sum = 0;
                for (var sample : large.getRaster().getSamples(x * SCALE, y * SCALE, SCALE, SCALE, 0, (int[]) null)) {
                    sum += sample;
                }
                file.writeByte(sum / (SCALE * SCALE));
            }
        }
    }
}
