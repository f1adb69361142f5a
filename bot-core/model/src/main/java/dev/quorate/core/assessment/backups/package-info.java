/// Judges which snapshot has the most data, and whether deleted keys are a loss.
@NullMarked
package dev.quorate.core.assessment.backups;

import org.jspecify.annotations.NullMarked;
