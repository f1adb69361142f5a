/// A fake API server over TLS, with port-forwards.
@NullMarked
package dev.quorate.kubernetes.api.fake;

import org.jspecify.annotations.NullMarked;
