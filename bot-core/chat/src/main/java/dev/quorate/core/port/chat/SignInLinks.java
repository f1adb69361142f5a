package dev.quorate.core.port.chat;

import java.time.Duration;

/// Creates sign-in links for the web page.
public interface SignInLinks {

    /// How long a link can be used.
    Duration LINK_LIFETIME = Duration.ofMinutes(5);

    /// Returns a new link that signs this account's person in once, to see the clusters of this room. Whoever has the
    /// link can use it, so it must be neither stored nor logged.
    String createLink(People.Account account, String room);
}
