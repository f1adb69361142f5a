/// Saves etcd's snapshots into a directory, with their checksums and metadata.
@NullMarked
package dev.quorate.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
