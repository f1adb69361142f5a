/// Approvals in every chat service while one of its calls fails.
@NullMarked
package dev.quorate.deploy.chatfaults;

import org.jspecify.annotations.NullMarked;
