/// etcd's versions, and what each can do.
@NullMarked
package dev.quorate.core.cluster.versions;

import org.jspecify.annotations.NullMarked;
