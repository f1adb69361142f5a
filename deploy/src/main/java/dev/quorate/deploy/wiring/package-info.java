/// Builds the ports from the configuration: etcd, hosts, snapshots, paging, the clock and DNS. Secrets are redacted
/// here.
@NullMarked
package dev.quorate.deploy.wiring;

import org.jspecify.annotations.NullMarked;
