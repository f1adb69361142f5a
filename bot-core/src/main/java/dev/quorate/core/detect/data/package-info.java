/// Detects data that is lost, damaged, different between members, or too large for the quota.
@NullMarked
package dev.quorate.core.detect.data;

import org.jspecify.annotations.NullMarked;
