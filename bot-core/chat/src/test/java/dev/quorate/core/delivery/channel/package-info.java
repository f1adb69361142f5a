@NullMarked
package dev.quorate.core.delivery.channel;

import org.jspecify.annotations.NullMarked;
