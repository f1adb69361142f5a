/// Finding a cluster and writing its configuration.
@NullMarked
package dev.quorate.deploy.setup;

import org.jspecify.annotations.NullMarked;
