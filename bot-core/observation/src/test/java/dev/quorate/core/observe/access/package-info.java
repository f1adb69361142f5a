/// Tests of the shell's parts that need no runbook.
@NullMarked
package dev.quorate.core.observe.access;

import org.jspecify.annotations.NullMarked;
