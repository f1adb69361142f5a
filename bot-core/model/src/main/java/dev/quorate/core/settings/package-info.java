/// The model of etcd's settings: its flags and the values that they take, how a flag is written as a variable or as a
/// key of the configuration file, and which version has removed or renamed it. Pure. Live units and the linter of host
/// files both ask it. A setting is named by its flag without dashes, such as `initial-cluster`.
/// It also quotes words for a shell, which every other package needs.
@NullMarked
package dev.quorate.core.settings;

import org.jspecify.annotations.NullMarked;
