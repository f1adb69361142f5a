/// Reads the pods of a StatefulSet as hosts, and reaches their etcd. It changes no object of Kubernetes.
@NullMarked
package dev.quorate.kubernetes;

import org.jspecify.annotations.NullMarked;
