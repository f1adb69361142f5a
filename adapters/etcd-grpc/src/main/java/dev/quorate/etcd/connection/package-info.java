/// Connections to one etcd endpoint over gRPC or HTTP: TLS, tunnels, login tokens and the causes of failures.
@NullMarked
package dev.quorate.etcd.connection;

import org.jspecify.annotations.NullMarked;
