/// Formats amounts, times and hashes, and makes text from hosts safe to show.
@NullMarked
package dev.quorate.core.text;

import org.jspecify.annotations.NullMarked;
