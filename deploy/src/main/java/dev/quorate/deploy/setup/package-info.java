/// Finds a cluster from the little that a newcomer knows, and writes a configuration for it.
@NullMarked
package dev.quorate.deploy.setup;

import org.jspecify.annotations.NullMarked;
