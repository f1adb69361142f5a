/// The client of `quorate chat`, for a person at a terminal and for scripts.
@NullMarked
package dev.quorate.chat.console.client;

import org.jspecify.annotations.NullMarked;
