@NullMarked
package dev.quorate.core.delivery;

import org.jspecify.annotations.NullMarked;
