/// What a host shows: the unit or container of etcd, its settings, its files and its disks.
@NullMarked
package dev.quorate.core.cluster.hosts;

import org.jspecify.annotations.NullMarked;
