package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.http.page.ProxyLogin;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reads `http.proxy`.
final class ProxySection {

    private static final String HEADER_EXAMPLE = "X-Forwarded-Email";
    private static final String FROM_EXAMPLE = "[10.0.0.5]";
    private static final String ROOMS_EXAMPLE = "{\"console:ops\": [etcd-oncall]}";
    private static final String LOGINS_EXAMPLE = "{alice@example.com: alice}";

    private ProxySection() {}

    static ProxyLogin read(YamlField field, RoomsReader names, Supplier<ConfiguredPeople> people) {
        var section = field.asSection(List.of("header", "from", "rooms", "logins"));
        return new ProxyLogin(
                readHeader(section.require("header", HEADER_EXAMPLE)),
                section.require("from", FROM_EXAMPLE).asList(FROM_EXAMPLE).stream()
                        .map(ProxySection::readAddress)
                        .collect(Collectors.toSet()),
                section.read("logins", at -> readLogins(at, people.get()), Map.of()),
                readRooms(section.require("rooms", ROOMS_EXAMPLE), names, people.get()));
    }

    private static String readHeader(YamlField field) {
        var name = field.asText(HEADER_EXAMPLE);
        if (!name.matches("[A-Za-z][A-Za-z0-9_-]{0,99}")) {
            throw field.error("not the name of a header; write one such as " + HEADER_EXAMPLE);
        }
        return name;
    }

    private static InetAddress readAddress(YamlField field) {
        var address = HttpSection.parseAddress(field, field.asText(FROM_EXAMPLE));
        if (address.isAnyLocalAddress()) {
            throw field.error("this cannot be the source address of a request; write the proxy's IP address, such as "
                    + FROM_EXAMPLE);
        }
        return address;
    }

    private static Map<String, String> readLogins(YamlField field, ConfiguredPeople people) {
        var logins = new HashMap<String, String>();
        field.asSection(LOGINS_EXAMPLE).values().forEach((login, at) -> {
            var person = at.asText("a name under people");
            if (people.findByName(person).isEmpty()) {
                at.recordError("there is no such person under people; remove this login, or add the person");
            }
            logins.put(login, person);
        });
        if (logins.isEmpty()) {
            throw field.error("there is no login; write " + LOGINS_EXAMPLE + ", or remove the key");
        }
        return logins;
    }

    private static Map<String, Set<String>> readRooms(YamlField field, RoomsReader names, ConfiguredPeople people) {
        var rooms = new HashMap<String, Set<String>>();
        field.asSection(ROOMS_EXAMPLE).values().forEach((room, at) -> {
            names.check(room, at);
            var groups = Set.copyOf(at.asTexts("[etcd-oncall]"));
            if (people.countInGroups(groups) == 0) {
                at.recordError("nobody under people is in these groups; write a group that people have");
            }
            rooms.put(room, groups);
        });
        if (rooms.isEmpty()) {
            throw field.error("there is no room; write " + ROOMS_EXAMPLE);
        }
        return rooms;
    }
}
