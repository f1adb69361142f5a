/// How a cluster is reached: its ports, the names of its hosts, and deadlines that allow for a slow bot.
@NullMarked
package dev.quorate.core.observe.access;

import org.jspecify.annotations.NullMarked;
