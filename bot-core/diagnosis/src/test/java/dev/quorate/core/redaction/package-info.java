/// Tests of what is hidden. Every secret in them is made up.
@NullMarked
package dev.quorate.core.redaction;

import org.jspecify.annotations.NullMarked;
