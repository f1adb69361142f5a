package dev.quorate.core.database;

import java.io.IOException;

/// The file's bytes were read, but they are not valid bolt data.
final class CorruptFileException extends IOException {
    private static final long serialVersionUID = 1;

    CorruptFileException(String why) {
        super(why);
    }
}
