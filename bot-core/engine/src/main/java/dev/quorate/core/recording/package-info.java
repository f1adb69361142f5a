/// Writes the events of runs to the audit record, sends their notices, and derives each cluster's past from them.
@NullMarked
package dev.quorate.core.recording;

import org.jspecify.annotations.NullMarked;
