/// Makes a plan from a request and an observation, and checks before anybody approves it that it can finish.
@NullMarked
package dev.quorate.core.planning;

import org.jspecify.annotations.NullMarked;
