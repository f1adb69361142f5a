/// The annotation that generates the copy methods of a record.
@NullMarked
package dev.quorate.core.annotation;

import org.jspecify.annotations.NullMarked;
