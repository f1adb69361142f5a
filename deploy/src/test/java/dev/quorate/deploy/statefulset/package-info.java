/// Tests of an etcd that runs as a StatefulSet.
@NullMarked
package dev.quorate.deploy.statefulset;

import org.jspecify.annotations.NullMarked;
