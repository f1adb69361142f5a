/// The fixed shell scripts that run on a host, with their validated arguments, input and results.
@NullMarked
package dev.quorate.host.script;

import org.jspecify.annotations.NullMarked;
