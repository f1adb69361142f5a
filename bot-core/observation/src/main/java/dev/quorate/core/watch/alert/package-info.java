/// Takes in the alerts of a monitoring system, and compares them with what the watch observes.
@NullMarked
package dev.quorate.core.watch.alert;

import org.jspecify.annotations.NullMarked;
