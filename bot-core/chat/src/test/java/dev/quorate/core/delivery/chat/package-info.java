@NullMarked
package dev.quorate.core.delivery.chat;

import org.jspecify.annotations.NullMarked;
