/// Delivers outbox entries to a chat: one sender for each channel, within the chat's limits, with nothing lost,
/// duplicated or reordered. Must never know which chat it is: only the adapter knows the message format.
@NullMarked
package dev.quorate.core.delivery;

import org.jspecify.annotations.NullMarked;
