/// Parses what the scripts report about a host into the core's types, and does no I/O.
@NullMarked
package dev.quorate.host.reading;

import org.jspecify.annotations.NullMarked;
