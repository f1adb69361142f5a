/// Tests everything that the configuration names, and reports what is fine, suspicious or broken, with advice for
/// each. This package only reads: it must never change a cluster, a host or the audit record.
@NullMarked
package dev.quorate.deploy.check;

import org.jspecify.annotations.NullMarked;
