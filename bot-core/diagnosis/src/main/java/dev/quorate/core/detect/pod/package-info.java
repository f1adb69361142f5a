/// The causes for which etcd is down in a pod of a StatefulSet, and the kubectl commands that repair them.
@NullMarked
package dev.quorate.core.detect.pod;

import org.jspecify.annotations.NullMarked;
