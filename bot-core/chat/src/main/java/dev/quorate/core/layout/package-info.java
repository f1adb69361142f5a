/// The content of cards and threads, as lines and files without chat markup, with all text escaped. This package must
/// never know how a chat displays it.
@NullMarked
package dev.quorate.core.layout;

import org.jspecify.annotations.NullMarked;
