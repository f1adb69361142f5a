/// Decides whether etcd may start on a host, and detects what would fail at the next start.
@NullMarked
package dev.quorate.core.detect.start;

import org.jspecify.annotations.NullMarked;
