/// Detects faults in the member list, and in the URLs and versions of the members.
@NullMarked
package dev.quorate.core.detect.members;

import org.jspecify.annotations.NullMarked;
