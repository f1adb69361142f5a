/// Judges what the next start of etcd on a host would do, and how to stop it.
@NullMarked
package dev.quorate.core.assessment.hosts;

import org.jspecify.annotations.NullMarked;
