/// Writes and deletes the keys of an approved plan, and keeps a journal of that.
@NullMarked
package dev.quorate.core.gate.keys;

import org.jspecify.annotations.NullMarked;
