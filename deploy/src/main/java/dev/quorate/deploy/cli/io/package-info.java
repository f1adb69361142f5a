/// What every command shares: declaring and parsing its arguments, printing its output, and its exit code.
@NullMarked
package dev.quorate.deploy.cli.io;

import org.jspecify.annotations.NullMarked;
