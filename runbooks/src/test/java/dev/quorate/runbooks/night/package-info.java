/// Random nights: an ordinary cluster, one operation, and several faults at random moments. One generator, one operator
/// and one judge serve every `Stage`, so a night that fails in memory can be replayed on hosts.
@NullMarked
package dev.quorate.runbooks.night;

import org.jspecify.annotations.NullMarked;
