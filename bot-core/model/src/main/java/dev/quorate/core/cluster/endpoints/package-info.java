/// What a member has answered at its client endpoint.
@NullMarked
package dev.quorate.core.cluster.endpoints;

import org.jspecify.annotations.NullMarked;
