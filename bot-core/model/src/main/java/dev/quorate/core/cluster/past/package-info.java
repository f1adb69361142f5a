/// What the bot remembers of a cluster from before this observation.
@NullMarked
package dev.quorate.core.cluster.past;

import org.jspecify.annotations.NullMarked;
