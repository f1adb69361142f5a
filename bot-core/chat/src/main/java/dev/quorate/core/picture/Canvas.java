package dev.quorate.core.picture;

import java.util.Arrays;

/// A bitmap with colors as `0xRRGGBB`. It computes with integers only, so that the same drawing gives the same pixels
/// on every machine.
final class Canvas {
    static final int WHITE = 0xffffff;

    private static final int OPAQUE = 255;

    private final int width;
    private final int height;
    private final int[] pixels;

    Canvas(int width, int height) {
        this.width = width;
        this.height = height;
        pixels = new int[width * height];
        Arrays.fill(pixels, WHITE);
    }

    int width() {
        return width;
    }

    int height() {
        return height;
    }

    int pixelAt(int x, int y) {
        return pixels[y * width + x];
    }

    void fillRectangle(int x, int y, int boxWidth, int boxHeight, int color) {
        for (var row = y; row < y + boxHeight; row++) {
            for (var column = x; column < x + boxWidth; column++) {
                blendPixel(column, row, color, OPAQUE);
            }
        }
    }

    /// Fills a rectangle with rounded corners.
    void drawRoundedBox(int x, int y, int boxWidth, int boxHeight, FillStyle fillStyle) {
        var radius = Math.min(8, boxWidth / 2);
        for (var row = 0; row < boxHeight; row++) {
            for (var column = 0; column < boxWidth; column++) {
                var cover = cornerCoverage(
                        Math.min(column, boxWidth - 1 - column), Math.min(row, boxHeight - 1 - row), radius);
                blendPixel(x + column, y + row, fillStyle.colorAt(x + column, y + row), cover);
            }
        }
    }

    /// `y` is the top of the line.
    void drawText(int x, int y, String text, BitmapFont bitmapFont, int color) {
        var pen = x;
        for (var character : text.codePoints().toArray()) {
            var glyph = bitmapFont.glyphOf(character);
            for (var row = 0; row < bitmapFont.height(); row++) {
                for (var column = 0; column < glyph.width; column++) {
                    blendPixel(pen + glyph.leftOffset + column, y + row, color, glyph.coverageAt(column, row));
                }
            }
            pen += glyph.advance;
        }
    }

    /// Returns how much of a pixel is inside the corner, from sixteen samples. `x` and `y` count from the corner.
    private static int cornerCoverage(int x, int y, int radius) {
        if (x >= radius || y >= radius) {
            return OPAQUE;
        }
        var inside = 0;
        for (var sample = 0; sample < 16; sample++) {
            var across = 8 * (radius - x) - 2 * (sample % 4) - 1;
            var down = 8 * (radius - y) - 2 * (sample / 4) - 1;
            inside += across * across + down * down <= 64 * radius * radius ? 1 : 0;
        }
        return OPAQUE * inside / 16;
    }

    private void blendPixel(int x, int y, int color, int cover) {
        if (x < 0 || y < 0 || x >= width || y >= height) {
            return;
        }
        var mixed = 0;
        for (var shift = 0; shift <= 16; shift += 8) {
            var under = (pixelAt(x, y) >> shift) & 0xff;
            mixed |= (under + (((color >> shift) & 0xff) - under) * cover / OPAQUE) << shift;
        }
        pixels[y * width + x] = mixed;
    }
}
