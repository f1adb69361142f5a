/// The snapshots and the change log that the bot keeps.
@NullMarked
package dev.quorate.core.cluster.snapshots;

import org.jspecify.annotations.NullMarked;
