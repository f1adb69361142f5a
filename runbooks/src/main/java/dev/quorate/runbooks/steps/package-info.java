/// Building blocks that runbooks share: the context of a plan, the steps that add or remove a member, and the
/// overrides of a unit's settings. Depends only on the types for etcd and for plans.
@NullMarked
package dev.quorate.runbooks.steps;

import org.jspecify.annotations.NullMarked;
