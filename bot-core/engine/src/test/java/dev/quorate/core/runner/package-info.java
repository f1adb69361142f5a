/// Tests of the shell's parts that need no runbook.
@NullMarked
package dev.quorate.core.runner;

import org.jspecify.annotations.NullMarked;
