/// Prints the steps of a plan as shell commands, for people who run them by hand.
@NullMarked
package dev.quorate.core.shell;

import org.jspecify.annotations.NullMarked;
