package dev.quorate.http.page;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People;
import dev.quorate.http.HttpCall;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A reverse proxy that signs people in, and names them in a header.
///
/// - `from`: the proxy's addresses. From any other, the header means nothing.
/// - `logins`: the person behind each value of the header. If there are none, the value is the person's name.
/// - `rooms`: the groups that belong to each room, since a proxy knows no rooms
public record ProxyLogin(
        String header, Set<InetAddress> from, Map<String, String> logins, Map<String, Set<String>> rooms) {

    public ProxyLogin {
        from = Set.copyOf(from);
        logins = Map.copyOf(logins);
        rooms = Map.copyOf(rooms);
    }

    /// Whom the proxy has signed in, in its own words.
    Optional<String> readLogin(HttpCall call) {
        return from.contains(call.peer()) ? call.header(header).filter(name -> !name.isBlank()) : Optional.empty();
    }

    Optional<Person> findPerson(String login, People people) {
        return Optional.ofNullable(logins.isEmpty() ? login : logins.get(login)).flatMap(people::findByName);
    }

    Set<String> roomsOf(Person person) {
        return rooms.entrySet().stream()
                .filter(room -> !Collections.disjoint(room.getValue(), person.groups()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }
}
