/// The read-only web page: who gets in, and what they see. It reads the watch's board and the record, and dials
/// nothing.
@NullMarked
package dev.quorate.http.page;

import org.jspecify.annotations.NullMarked;
