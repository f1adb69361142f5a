/// An incident as the record has it: its events, and what follows from them. Pure; the watch writes the events.
@NullMarked
package dev.quorate.core.incident;

import org.jspecify.annotations.NullMarked;
