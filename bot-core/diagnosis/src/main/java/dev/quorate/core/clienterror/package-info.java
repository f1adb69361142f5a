/// The errors that etcd's clients get. [ErrorPaste] finds them in a message, and [ErrorExplanation] checks them
/// against an observation. The rows are in [ApiErrors], [WrapperErrors] and [ConnectionErrors].
@NullMarked
package dev.quorate.core.clienterror;

import org.jspecify.annotations.NullMarked;
