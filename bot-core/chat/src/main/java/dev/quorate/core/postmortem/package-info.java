/// Writes the post-mortem of an incident or a run from the audit record. Pure.
@NullMarked
package dev.quorate.core.postmortem;

import org.jspecify.annotations.NullMarked;
