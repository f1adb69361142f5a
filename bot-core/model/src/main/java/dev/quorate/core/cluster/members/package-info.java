/// The members of a cluster, with their addresses and ids.
@NullMarked
package dev.quorate.core.cluster.members;

import org.jspecify.annotations.NullMarked;
