/// Reads etcd's keys and values, and the Kubernetes objects in them.
@NullMarked
package dev.quorate.core.keyvalue;

import org.jspecify.annotations.NullMarked;
