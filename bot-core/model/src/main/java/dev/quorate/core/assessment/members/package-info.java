/// Judges single members, such as one that has split off, never joined, or refuses clients.
@NullMarked
package dev.quorate.core.assessment.members;

import org.jspecify.annotations.NullMarked;
