/// Executes approved plans, one step at a time and one run per cluster.
@NullMarked
package dev.quorate.core.runner;

import org.jspecify.annotations.NullMarked;
