/// Repairs of etcd in the pods of a StatefulSet, through the whole bot.
@NullMarked
package dev.quorate.runbooks.pod;

import org.jspecify.annotations.NullMarked;
