/// What a copy of the data shows of itself: its write-ahead log, its database and its v2 store.
@NullMarked
package dev.quorate.core.cluster.data;

import org.jspecify.annotations.NullMarked;
