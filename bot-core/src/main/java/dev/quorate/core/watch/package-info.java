/// Looks at every cluster all the time, and tells its rooms what lasts. It only reads.
@NullMarked
package dev.quorate.core.watch;

import org.jspecify.annotations.NullMarked;
