/// The chats behind a company's proxy and certificate authority.
@NullMarked
package dev.quorate.deploy.company;

import org.jspecify.annotations.NullMarked;
