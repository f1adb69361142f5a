/// Tests of what cards and threads show, and the scenes that every chat's tests lay out.
@NullMarked
package dev.quorate.core.layout;

import org.jspecify.annotations.NullMarked;
