/// The rehearsal twins, held to the same tests as the adapters.
@NullMarked
package dev.quorate.contract;

import org.jspecify.annotations.NullMarked;
