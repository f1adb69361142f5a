/// The one HTTP listener, with its limits, and the routes that others add to it.
@NullMarked
package dev.quorate.http;

import org.jspecify.annotations.NullMarked;
