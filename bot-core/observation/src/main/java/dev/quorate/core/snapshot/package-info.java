/// Scheduled snapshots of etcd: taking them, retention, restore tests and off-site copies. Changes no cluster.
@NullMarked
package dev.quorate.core.snapshot;

import org.jspecify.annotations.NullMarked;
