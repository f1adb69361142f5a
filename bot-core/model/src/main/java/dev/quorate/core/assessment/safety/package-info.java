/// Decides whether a change of the members, or a start of etcd, is safe now.
@NullMarked
package dev.quorate.core.assessment.safety;

import org.jspecify.annotations.NullMarked;
