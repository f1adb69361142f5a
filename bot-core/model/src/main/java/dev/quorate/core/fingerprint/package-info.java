/// Reads a `Fingerprint` by types. Its keys and values are stored and hashed text, which no decision may compare.
@NullMarked
package dev.quorate.core.fingerprint;

import org.jspecify.annotations.NullMarked;
