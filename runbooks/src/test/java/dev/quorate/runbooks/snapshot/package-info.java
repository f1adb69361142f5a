/// The schedule of snapshots with its ports in memory, and what restores then say.
@NullMarked
package dev.quorate.runbooks.snapshot;

import org.jspecify.annotations.NullMarked;
