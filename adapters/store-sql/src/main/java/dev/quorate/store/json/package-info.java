/// Converts events and notices to strictly parsed JSON and back.
@NullMarked
package dev.quorate.store.json;

import org.jspecify.annotations.NullMarked;
