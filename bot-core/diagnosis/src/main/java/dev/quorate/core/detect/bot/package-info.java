/// Detects faults of the bot itself: its network, its login, its CPU, its open runs and its snapshots.
@NullMarked
package dev.quorate.core.detect.bot;

import org.jspecify.annotations.NullMarked;
