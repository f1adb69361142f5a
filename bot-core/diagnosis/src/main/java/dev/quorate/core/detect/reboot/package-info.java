/// Decides whether a host may be rebooted now.
@NullMarked
package dev.quorate.core.detect.reboot;

import org.jspecify.annotations.NullMarked;
