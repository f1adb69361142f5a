/// What a plan must pass before it is posted: the reasons to refuse a cluster or a host, and the reviews that
/// complete a plan.
@NullMarked
package dev.quorate.runbooks.guards;

import org.jspecify.annotations.NullMarked;
