/// An incident as the audit record has it: its events, and what follows from them. Pure; the watch writes the events.
@NullMarked
package dev.quorate.core.incident;

import org.jspecify.annotations.NullMarked;
