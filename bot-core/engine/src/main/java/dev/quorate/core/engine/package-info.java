/// Assembles the engine from the packages below it, and handles messages on a standby bot.
@NullMarked
package dev.quorate.core.engine;

import org.jspecify.annotations.NullMarked;
