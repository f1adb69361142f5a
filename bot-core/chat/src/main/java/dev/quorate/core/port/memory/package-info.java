/// A store in memory, for rehearsals and for a bot whose database is away.
@NullMarked
package dev.quorate.core.port.memory;

import org.jspecify.annotations.NullMarked;
