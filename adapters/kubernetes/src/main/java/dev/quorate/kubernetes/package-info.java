/// Reads the pods of a StatefulSet as hosts, reaches their etcd, and repairs them. It never changes the StatefulSet.
@NullMarked
package dev.quorate.kubernetes;

import org.jspecify.annotations.NullMarked;
