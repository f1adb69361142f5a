package dev.quorate.deploy.page;

import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Stands for the page in a chat's test, and remembers for whom it made links.
public final class LinkCounter implements SignInLinks {

    public static final String SECRET = "0123456789abcdef0123456789abcdef01234567";
    public static final String LINK = "https://quorate.example.com/login?ticket=" + SECRET;
    public static final Optional<WebPageAddress> PAGE = Optional.of(new WebPageAddress("https://quorate.example.com"));

    /// Each is an account and a room.
    public final List<String> given = new CopyOnWriteArrayList<>();

    @Override
    public String createLink(People.Account account, String room) {
        given.add(account + " in " + room);
        return LINK;
    }
}
