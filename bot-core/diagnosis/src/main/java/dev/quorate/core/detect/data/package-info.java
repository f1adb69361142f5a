/// Detects a member's data that is lost, damaged or foreign, deleted keys, and a database too large for its quota.
@NullMarked
package dev.quorate.core.detect.data;

import org.jspecify.annotations.NullMarked;
