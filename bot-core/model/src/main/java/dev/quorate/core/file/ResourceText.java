package dev.quorate.core.file;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Reads a text from our jars. A failure is unchecked, because only a broken build or installation causes it.
public final class ResourceText {
    private ResourceText() {}

    /// `name` is relative to the package of `beside`, unless it begins with a slash.
    public static String read(Class<?> beside, String name) {
        try {
            return Resources.toString(Resources.getResource(beside, name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }
}
