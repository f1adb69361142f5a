/// What happens to a snapshot after it is saved: the restore test with real etcd programs, and encrypted off-site
/// copies in a folder or a bucket. Must never know a cluster's endpoints or credentials.
@NullMarked
package dev.quorate.snapshot;

import org.jspecify.annotations.NullMarked;
