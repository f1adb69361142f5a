/// Polls each cluster at a pace that the bot can afford, and keeps its recent history.
@NullMarked
package dev.quorate.core.watch.polling;

import org.jspecify.annotations.NullMarked;
