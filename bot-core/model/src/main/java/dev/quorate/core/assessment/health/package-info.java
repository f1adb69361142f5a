/// Judges whether a cluster has a quorum, who its members are, and how the copies of its data compare.
@NullMarked
package dev.quorate.core.assessment.health;

import org.jspecify.annotations.NullMarked;
