/// The only way to change a cluster or its hosts. Each change needs a permit whose plan covers it.
@NullMarked
package dev.quorate.core.gate;

import org.jspecify.annotations.NullMarked;
