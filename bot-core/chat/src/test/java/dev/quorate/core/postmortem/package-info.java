@NullMarked
package dev.quorate.core.postmortem;

import org.jspecify.annotations.NullMarked;
