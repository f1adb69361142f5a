/// Detects a cluster that has lost data or whose members differ, and chooses the copy to rebuild it from.
@NullMarked
package dev.quorate.core.detect.loss;

import org.jspecify.annotations.NullMarked;
