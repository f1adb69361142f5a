package dev.quorate.core.port;

import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/// Describes failures of files and networks for people.
public final class IoErrorText {
    private static final int MAX_LENGTH = 400;

    private IoErrorText() {}

    /// Returns one short line, without a final period.
    public static String describe(IOException failure) {
        var text = failure instanceof FileSystemException file
                ? "I cannot use " + file.getFile() + ": " + reason(file)
                : Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName());
        var line = TextEscaper.truncate(TextEscaper.escapeLine(text), MAX_LENGTH);
        return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
    }

    private static String reason(FileSystemException failure) {
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "it does not exist";
            default -> Objects.requireNonNullElse(failure.getReason(), "something else is in its place");
        };
    }
}
