/// Detects a cluster that has lost data or whose members differ, and says how to rebuild it.
@NullMarked
package dev.quorate.core.detect.loss;

import org.jspecify.annotations.NullMarked;
