/// Draws the quorum over time as a PNG with alt text. Pure.
@NullMarked
package dev.quorate.core.picture;

import org.jspecify.annotations.NullMarked;
