/// The JSON form of the core's values. The store keeps it, and the digest of a plan is its hash.
@NullMarked
package dev.quorate.core.json;

import org.jspecify.annotations.NullMarked;
