/// The web page, with a real engine behind it and a real browser in front.
@NullMarked
package dev.quorate.deploy.page;

import org.jspecify.annotations.NullMarked;
