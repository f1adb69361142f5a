/// A simulated cluster and a store in memory, for `quorate rehearse` and for a watch without a store.
@NullMarked
package dev.quorate.core.rehearsal;

import org.jspecify.annotations.NullMarked;
