/// Samples of a member's `/metrics`.
@NullMarked
package dev.quorate.core.cluster.metrics;

import org.jspecify.annotations.NullMarked;
