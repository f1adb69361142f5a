/// The questions that are answered from one observation of a cluster. [Questions] lists them.
@NullMarked
package dev.quorate.core.question;

import org.jspecify.annotations.NullMarked;
