/// Tests of the choice of a proxy.
@NullMarked
package dev.quorate.core.network;

import org.jspecify.annotations.NullMarked;
