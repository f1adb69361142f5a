/// What the detectors share: a member and a host as observed, the log of the last start, and common cures.
@NullMarked
package dev.quorate.core.detect.facts;

import org.jspecify.annotations.NullMarked;
