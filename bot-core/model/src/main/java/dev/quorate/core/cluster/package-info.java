/// One observation of a cluster. The packages below it describe its parts. None of them judges what it describes: that
/// is left to `assessment`.
@NullMarked
package dev.quorate.core.cluster;

import org.jspecify.annotations.NullMarked;
