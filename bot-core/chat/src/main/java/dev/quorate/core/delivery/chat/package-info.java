/// What a chat adapter implements and reuses: the client, its results and limits, and rendering.
@NullMarked
package dev.quorate.core.delivery.chat;

import org.jspecify.annotations.NullMarked;
