/// Describes what would be done: an Ask, a Runbook, and the resulting Plan or Refusal. Everything here is a value that
/// can be compared, printed and hashed; nothing here has effects.
@NullMarked
package dev.quorate.core.plan;

import org.jspecify.annotations.NullMarked;
