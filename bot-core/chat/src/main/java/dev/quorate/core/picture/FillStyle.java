package dev.quorate.core.picture;

/// How a segment of a lane is painted. Those of one lane differ in brightness or pattern, not only in color.
public enum FillStyle {
    GOOD(0xb9ebc8, 0x0b4a22),
    WARNING(0xf2a93b, 0x3d2500),
    BAD(0xb3202c, Canvas.WHITE),
    STRIPED(0xffefb8, 0x3d2500),
    CHECKERED(0xffd9cc, 0x5c1206),
    DOTTED(0xf1f3f5, 0x343a40),
    EMPTY(0xf8f9fa, 0x565e66),
    PHASE(0xd6e6fb, 0x0c3a75);

    private final int background;
    private final int textColor;

    FillStyle(int background, int textColor) {
        this.background = background;
        this.textColor = textColor;
    }

    int textColor() {
        return textColor;
    }

    int colorAt(int x, int y) {
        return switch (this) {
            case STRIPED -> (x + y) % 16 < 6 ? 0xf3c846 : background;
            case CHECKERED -> (x / 8 + y / 8) % 2 == 0 ? 0xf09e85 : background;
            case DOTTED -> x % 10 < 3 && y % 10 < 3 ? 0x9aa3ab : background;
            case EMPTY -> x % 10 < 2 ? 0xd0d5da : background;
            case GOOD, WARNING, BAD, PHASE -> background;
        };
    }
}
