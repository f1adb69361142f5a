/// Detects what makes a cluster slow: its disks, CPUs, network and clients.
@NullMarked
package dev.quorate.core.detect.load;

import org.jspecify.annotations.NullMarked;
