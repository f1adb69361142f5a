/// Builds the ports from the configuration: etcd, hosts, the clock and DNS. Secrets are redacted here.
@NullMarked
package dev.quorate.deploy.wiring;

import org.jspecify.annotations.NullMarked;
