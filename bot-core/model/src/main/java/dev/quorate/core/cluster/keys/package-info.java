/// What is known of the keys in a cluster, without their values.
@NullMarked
package dev.quorate.core.cluster.keys;

import org.jspecify.annotations.NullMarked;
