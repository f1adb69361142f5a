/// `renew certificates`.
@NullMarked
package dev.quorate.runbooks.renew;

import org.jspecify.annotations.NullMarked;
