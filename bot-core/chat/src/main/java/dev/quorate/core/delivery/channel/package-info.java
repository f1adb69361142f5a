/// Sends the outbox entries of one channel: lines, cards, host journals and pictures.
@NullMarked
package dev.quorate.core.delivery.channel;

import org.jspecify.annotations.NullMarked;
