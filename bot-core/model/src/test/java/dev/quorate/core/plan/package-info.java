/// Tests of plans, their canonical text, targets and checks. Tests in other packages run the plan in `Plans`.
@NullMarked
package dev.quorate.core.plan;

import org.jspecify.annotations.NullMarked;
