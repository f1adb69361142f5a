/// Puts earlier keys back into a cluster that serves. [dev.quorate.core.keys.KeyStager] copies them into a file
/// before the plan is posted, and [dev.quorate.core.keys.KeyRestorer] writes that file once the plan is approved.
/// Must never put the name or the value of a key into a message.
@NullMarked
package dev.quorate.core.keys;

import org.jspecify.annotations.NullMarked;
