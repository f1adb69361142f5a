/// The state of a run: its events, the progress folded from them, and what comes next. Pure; the engine carries out
/// what this package decides.
@NullMarked
package dev.quorate.core.run;

import org.jspecify.annotations.NullMarked;
