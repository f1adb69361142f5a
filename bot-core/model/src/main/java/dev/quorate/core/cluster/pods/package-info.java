/// What Kubernetes says about a StatefulSet and its pods.
@NullMarked
package dev.quorate.core.cluster.pods;

import org.jspecify.annotations.NullMarked;
