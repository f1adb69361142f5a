/// The ports to the outside: etcd, hosts, chats, the audit record, people, time. Adapters implement them. Contains
/// only interfaces and the values that pass through them.
@NullMarked
package dev.quorate.core.port;

import org.jspecify.annotations.NullMarked;
