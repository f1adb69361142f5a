/// The bot's own files: those that it keeps on its machine, and those in its jars.
@NullMarked
package dev.quorate.core.file;

import org.jspecify.annotations.NullMarked;
