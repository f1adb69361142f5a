/// Pixel-level tests of the picture of quorum over time.
@NullMarked
package dev.quorate.core.picture;

import org.jspecify.annotations.NullMarked;
