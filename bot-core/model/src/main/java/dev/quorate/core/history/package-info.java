/// Tells whether a cluster still serves the history that the bot has seen. A revision cannot tell that, because a
/// cluster that has lost its data counts through the same revisions again. Pure: the caller supplies the keys.
@NullMarked
package dev.quorate.core.history;

import org.jspecify.annotations.NullMarked;
