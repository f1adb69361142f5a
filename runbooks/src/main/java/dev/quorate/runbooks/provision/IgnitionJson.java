package dev.quorate.runbooks.provision;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// An Ignition 2.0.0 configuration with one unit that is enabled and its drop-ins, laid out as the
/// transpiler's.
final class IgnitionJson {
    private IgnitionJson() {}

    static String render(String unit, List<SystemdDropIn> dropIns) {
        return """
            {
              "ignition": {
                "version": "2.0.0",
                "config": {}
              },
              "storage": {},
              "systemd": {
                "units": [
                  {
                    "name": %s,
                    "enable": true,
                    "dropins": [
            %s
                    ]
                  }
                ]
              },
              "networkd": {},
              "passwd": {}
            }
            """.formatted(
                        quoteJson(unit),
                        dropIns.stream().map(IgnitionJson::renderDropIn).collect(Collectors.joining(",\n")));
    }

    private static String renderDropIn(SystemdDropIn dropIn) {
        return """
            {
              "name": %s,
              "contents": %s
            }\
            """.formatted(quoteJson(dropIn.name()), quoteJson(dropIn.contents()))
                .indent(10)
                .stripTrailing();
    }

    /// Escapes only what JSON requires (RFC 8259, section 7): `<` stays as it is.
    static String quoteJson(String text) {
        return text.chars().mapToObj(IgnitionJson::escapeJson).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escapeJson(int c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\t' -> "\\t";
            default -> c < ' ' ? String.format(Locale.ROOT, "\\u%04x", c) : Character.toString(c);
        };
    }
}
