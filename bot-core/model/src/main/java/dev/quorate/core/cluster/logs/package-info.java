/// The lines of etcd's log, and how to recognize them.
@NullMarked
package dev.quorate.core.cluster.logs;

import org.jspecify.annotations.NullMarked;
