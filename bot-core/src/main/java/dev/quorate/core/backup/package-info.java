/// Snapshots that nobody has to ask for: the schedule, retention, drills and the second place. Changes no cluster.
@NullMarked
package dev.quorate.core.backup;

import org.jspecify.annotations.NullMarked;
