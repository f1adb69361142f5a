/// Prints the audit record for people and scripts: the list of runs, and everything that happened in one. This
/// package must never append to it.
@NullMarked
package dev.quorate.deploy.record;

import org.jspecify.annotations.NullMarked;
