/// The files that the bot keeps beside its database: keys, locks, bookmarks and spooled host logs.
@NullMarked
package dev.quorate.store.file;

import org.jspecify.annotations.NullMarked;
