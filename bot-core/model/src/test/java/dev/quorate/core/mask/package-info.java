/// Tests of the mask. Every secret in them is made up.
@NullMarked
package dev.quorate.core.mask;

import org.jspecify.annotations.NullMarked;
