/// Observes a cluster and its hosts through the ports, and changes nothing.
@NullMarked
package dev.quorate.core.observe;

import org.jspecify.annotations.NullMarked;
