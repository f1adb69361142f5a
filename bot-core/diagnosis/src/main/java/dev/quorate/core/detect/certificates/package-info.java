/// Detects certificates of the members and of the bot that have expired, do not fit, or were not reloaded.
@NullMarked
package dev.quorate.core.detect.certificates;

import org.jspecify.annotations.NullMarked;
