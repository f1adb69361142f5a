/// Everything that knows how earlier releases stored their data. An event is signed and can never be rewritten, so it
/// is upgraded each time it is read. So is a waiting message, because rewriting a backlog could fill the disk. Entries
/// are rewritten when the active bot opens the store.
@NullMarked
package dev.quorate.store.upgrade;

import org.jspecify.annotations.NullMarked;
