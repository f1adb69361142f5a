/// Tests of reading inventories.
@NullMarked
package dev.quorate.deploy.ansible;

import org.jspecify.annotations.NullMarked;
