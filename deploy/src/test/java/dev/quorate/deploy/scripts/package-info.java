/// Tests of the scripts that people call first.
@NullMarked
package dev.quorate.deploy.scripts;

import org.jspecify.annotations.NullMarked;
