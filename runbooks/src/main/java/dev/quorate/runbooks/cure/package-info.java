/// Plans that repair a member and keep its data and its id.
@NullMarked
package dev.quorate.runbooks.cure;

import org.jspecify.annotations.NullMarked;
