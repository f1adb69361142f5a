/// Sockets, TLS and HTTP for the adapters. `Network` is the way to services on the web: which proxy to use, and
/// which certificate authorities to trust. etcd and SSH never go that way.
@NullMarked
package dev.quorate.core.network;

import org.jspecify.annotations.NullMarked;
