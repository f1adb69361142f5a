/// Reads etcd's write-ahead log from a host, and builds the records that commit it.
@NullMarked
package dev.quorate.host.wal;

import org.jspecify.annotations.NullMarked;
