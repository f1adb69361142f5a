/// The program. This module is the only one that knows all others. It decides nothing about clusters.
@NullMarked
package dev.quorate.deploy;

import org.jspecify.annotations.NullMarked;
