/// Everyday operations, which leave the list of members as it is.
@NullMarked
package dev.quorate.runbooks.care;

import org.jspecify.annotations.NullMarked;
