/// Cleans text from a host, from etcd or from Kubernetes as it is read, so that no secret is stored. To what the mask
/// hides, it adds the bot's own secrets, and keys that span several lines of a stream.
@NullMarked
package dev.quorate.core.redaction;

import org.jspecify.annotations.NullMarked;
