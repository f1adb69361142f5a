/// Recognizes secrets in text. It uses plain linear-time scanners and no regular expressions, so that hostile text
/// cannot slow us down. It must never know where a text comes from or where it goes.
@NullMarked
package dev.quorate.core.mask;

import org.jspecify.annotations.NullMarked;
