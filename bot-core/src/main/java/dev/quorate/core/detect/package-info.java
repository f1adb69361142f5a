/// Finds causes in one look. Each detector is a pure function in a file of its own, and [Detectors] lists them.
@NullMarked
package dev.quorate.core.detect;

import org.jspecify.annotations.NullMarked;
