package dev.quorate.core.picture;

/// A PNG with its alt text and its file name.
public final class PngImage {
    private final byte[] png;
    private final String altText;
    private final String fileName;

    PngImage(byte[] png, String altText, String fileName) {
        this.png = png.clone();
        this.altText = altText;
        this.fileName = fileName;
    }

    /// The bytes of the file; a copy each time.
    public byte[] png() {
        return png.clone();
    }

    public String altText() {
        return altText;
    }

    public String fileName() {
        return fileName;
    }

    @Override
    public String toString() {
        return fileName + ", " + png.length + " bytes: " + altText;
    }
}
