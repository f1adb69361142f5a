/// Tests of the model of etcd's settings.
@NullMarked
package dev.quorate.core.settings;

import org.jspecify.annotations.NullMarked;
