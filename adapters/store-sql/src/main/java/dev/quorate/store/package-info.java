/// The store: an SQLite file or a PostgreSQL database that survives kill -9, with event bodies as strictly parsed
/// JSON. This package must never know what a plan means or what comes next. It stores and returns events, or says
/// why it cannot.
@NullMarked
package dev.quorate.store;

import org.jspecify.annotations.NullMarked;
