package dev.quorate.deploy.config;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.deploy.yaml.YamlField;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads `witness`.
final class WitnessSection {
    private static final Pattern SYSLOG_ADDRESS = Pattern.compile("\\[?([^\\[\\]/@]+?)]?:([0-9]{1,5})");
    private static final String EXAMPLE = "logs.example.com:514";

    private WitnessSection() {}

    static WitnessSettings read(Optional<YamlField> field, Supplier<ChatSettings> chats) {
        return field.map(at -> read(at, new RoomsReader(chats))).orElse(WitnessSettings.NOBODY);
    }

    private static WitnessSettings read(YamlField field, RoomsReader names) {
        var section = field.asSection(List.of("rooms", "syslog"));
        if (section.values().isEmpty()) {
            throw field.error("no witness is configured; write rooms: [\"console:audit\"] or syslog: " + EXAMPLE);
        }
        var syslog = section.readOptional("syslog", WitnessSection::readSyslog);
        return new WitnessSettings(section.find("rooms").map(names::read).orElse(List.of()), syslog);
    }

    private static InetSocketAddress readSyslog(YamlField field) {
        var match = SYSLOG_ADDRESS.matcher(field.asText(EXAMPLE));
        if (match.matches() && Address.isValid(match.group(1))) {
            var port = Integer.parseInt(match.group(2));
            if (port > 0 && port <= 65535) {
                return InetSocketAddress.createUnresolved(match.group(1), port);
            }
        }
        throw field.error("not HOST:PORT; write one such as " + EXAMPLE);
    }
}
