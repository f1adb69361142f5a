/// Tests of the shell's parts that need no runbook.
@NullMarked
package dev.quorate.core.planning;

import org.jspecify.annotations.NullMarked;
