/// Brings deleted keys back, while the cluster serves.
@NullMarked
package dev.quorate.runbooks.keys;

import org.jspecify.annotations.NullMarked;
