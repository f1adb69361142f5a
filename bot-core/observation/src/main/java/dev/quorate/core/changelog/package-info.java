/// The change log: every change of a cluster's keys, in files on the bot's disk. This package writes and reads those
/// files, and decides what they can restore. `snapshot` copies and replays them.
@NullMarked
package dev.quorate.core.changelog;

import org.jspecify.annotations.NullMarked;
