/// The store's tables with their hash chain and signatures, in the SQL that SQLite and PostgreSQL share.
@NullMarked
package dev.quorate.store.table;

import org.jspecify.annotations.NullMarked;
