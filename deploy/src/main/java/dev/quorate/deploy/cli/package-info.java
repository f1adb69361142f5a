/// The command line: one class for each command of `quorate`.
@NullMarked
package dev.quorate.deploy.cli;

import org.jspecify.annotations.NullMarked;
