/// Decides the one next step for a cluster, and offers only what the runbooks would plan.
@NullMarked
package dev.quorate.core.advice;

import org.jspecify.annotations.NullMarked;
