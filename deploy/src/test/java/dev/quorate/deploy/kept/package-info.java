/// A simulated cluster that outlives its process, for tests that kill the bot.
@NullMarked
package dev.quorate.deploy.kept;

import org.jspecify.annotations.NullMarked;
