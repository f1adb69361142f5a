/// The operation `renew certificates`: gets new files for each host, checks them, and puts them in place.
@NullMarked
package dev.quorate.runbooks.renew;

import org.jspecify.annotations.NullMarked;
