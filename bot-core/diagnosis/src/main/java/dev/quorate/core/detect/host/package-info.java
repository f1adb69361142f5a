/// Detects faults of a member's host, above all the causes that keep etcd from starting there.
@NullMarked
package dev.quorate.core.detect.host;

import org.jspecify.annotations.NullMarked;
