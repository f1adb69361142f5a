/// Tests of the shell's parts that need no runbook.
@NullMarked
package dev.quorate.core.observe;

import org.jspecify.annotations.NullMarked;
