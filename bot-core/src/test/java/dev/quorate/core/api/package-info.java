/// Holds the Java interfaces against which others have written runbooks, detectors and questions.
@NullMarked
package dev.quorate.core.api;

import org.jspecify.annotations.NullMarked;
