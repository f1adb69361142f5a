/// The SSH transport: logins, pinned host keys, shared connections, jump hosts and tunnels.
@NullMarked
package dev.quorate.host.ssh;

import org.jspecify.annotations.NullMarked;
