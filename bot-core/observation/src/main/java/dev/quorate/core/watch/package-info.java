/// Observes every cluster all the time, and notifies its rooms and pagers of faults that last. It only reads.
@NullMarked
package dev.quorate.core.watch;

import org.jspecify.annotations.NullMarked;
