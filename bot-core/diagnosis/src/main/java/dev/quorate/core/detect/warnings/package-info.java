/// What etcd has complained about lately, whether or not a detector knows the cause.
@NullMarked
package dev.quorate.core.detect.warnings;

import org.jspecify.annotations.NullMarked;
