/// Certificates, and what a connection with them has shown.
@NullMarked
package dev.quorate.core.cluster.certificates;

import org.jspecify.annotations.NullMarked;
