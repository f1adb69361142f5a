/// Tests of plans, their canonical text, targets and checks; `Plans` is the plan that other rooms' tests walk.
@NullMarked
package dev.quorate.core.plan;

import org.jspecify.annotations.NullMarked;
