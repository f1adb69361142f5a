/// The watch of a whole bot, on simulated clusters and in simulated time.
@NullMarked
package dev.quorate.runbooks.watch;

import org.jspecify.annotations.NullMarked;
