/// What is wrong with a cluster, as values: the cause, its evidence and its cures.
@NullMarked
package dev.quorate.core.finding;

import org.jspecify.annotations.NullMarked;
