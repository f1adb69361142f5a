/// Finds causes in one observation. Each detector is a pure function in the package of its subject. [Detectors] lists
/// them, and [Findings] weighs their results against each other.
@NullMarked
package dev.quorate.core.detect;

import org.jspecify.annotations.NullMarked;
