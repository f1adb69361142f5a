/// Decides from one observation whether an upgrade of etcd will work. Pure; nothing here makes a call.
@NullMarked
package dev.quorate.core.upgrade;

import org.jspecify.annotations.NullMarked;
