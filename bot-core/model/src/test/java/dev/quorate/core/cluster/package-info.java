/// Tests of the etcd model, and `Scene`, the hand-built cluster that tests in other packages start from.
@NullMarked
package dev.quorate.core.cluster;

import org.jspecify.annotations.NullMarked;
