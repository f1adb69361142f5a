/// What the tests of all modules share.
@NullMarked
package dev.quorate.core.testing;

import org.jspecify.annotations.NullMarked;
